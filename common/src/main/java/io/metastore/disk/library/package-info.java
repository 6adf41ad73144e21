/** Unpacks and loads the native library of RocksDB. */
@NullMarked
package io.metastore.disk.library;

import org.jspecify.annotations.NullMarked;
