/**
 * Runs the engine of undo inside the member, as jobs with the rights and limits of their callers.
 */
@NullMarked
package io.metastore.node.undo;

import org.jspecify.annotations.NullMarked;
