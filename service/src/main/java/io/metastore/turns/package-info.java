/** How clients share a member: the queue in which they take turns, and budgets of bytes. */
@NullMarked
package io.metastore.turns;

import org.jspecify.annotations.NullMarked;
