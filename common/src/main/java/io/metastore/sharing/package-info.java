/**
 * Two data structures that all layers use to share a member among clients: a fair queue and a
 * budget. The package {@code node.limits} decides how much each tenant gets.
 */
@NullMarked
package io.metastore.sharing;

import org.jspecify.annotations.NullMarked;
