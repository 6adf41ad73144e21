/** The keys and values of the rows in the engine, and ranges of them. */
@NullMarked
package io.metastore.mvcc.row;

import org.jspecify.annotations.NullMarked;
