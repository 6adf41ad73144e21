/**
 * Collects the settings of a member from flags, variables and files, at its start and for a reload.
 */
@NullMarked
package io.metastore.app.sources;

import org.jspecify.annotations.NullMarked;
