/**
 * Reads etcd's write-ahead log: files of records with checksums. Knows the file format and the
 * fields of log entries, but not the requests in them.
 */
@NullMarked
package io.metastore.etcdwal;

import org.jspecify.annotations.NullMarked;
