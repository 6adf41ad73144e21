/**
 * The engine that stores the state in RocksDB. The state may be larger than memory, and a restart
 * does not need to replay the whole log. Besides this package, only the Raft log uses RocksDB.
 */
@NullMarked
package io.metastore.engine.rocksdb;

import org.jspecify.annotations.NullMarked;
