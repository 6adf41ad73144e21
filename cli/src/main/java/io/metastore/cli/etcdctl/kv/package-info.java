/** Commands for keys: get, put, del, txn, watch and compaction. */
@NullMarked
package io.metastore.cli.etcdctl.kv;

import org.jspecify.annotations.NullMarked;
