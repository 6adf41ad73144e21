/** Raises and clears alarms through the log. */
@NullMarked
package io.metastore.node.alarms;

import org.jspecify.annotations.NullMarked;
