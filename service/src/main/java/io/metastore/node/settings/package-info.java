/**
 * What root can do with the settings of a running member. The package {@code app} carries it out.
 */
@NullMarked
package io.metastore.node.settings;

import org.jspecify.annotations.NullMarked;
