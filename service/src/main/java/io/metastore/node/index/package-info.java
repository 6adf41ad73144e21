/**
 * The indexes of a tenant at this member. They follow from the history, away from the apply thread,
 * and only narrow down the keys that a search looks at.
 */
@NullMarked
package io.metastore.node.index;

import org.jspecify.annotations.NullMarked;
