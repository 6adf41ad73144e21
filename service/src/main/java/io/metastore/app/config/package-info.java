/**
 * The settings of a member that depend on each other, checked, as an immutable {@link
 * io.metastore.app.config.NodeConfig}. Does not know where the values come from.
 */
@NullMarked
package io.metastore.app.config;

import org.jspecify.annotations.NullMarked;
