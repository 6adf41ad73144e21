/** Hashes by which members compare their data. */
@NullMarked
package io.metastore.mvcc.hash;

import org.jspecify.annotations.NullMarked;
