/** Replicated state: which indexes are declared. Their entries are no part of it. */
@NullMarked
package io.metastore.index;

import org.jspecify.annotations.NullMarked;
