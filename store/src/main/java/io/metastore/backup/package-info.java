/**
 * Backups in the format of {@code etcdctl snapshot save}: writes a state as etcd's buckets followed
 * by a digest, and loads such files of etcd 3.4 to 3.7 into a new engine. Knows the content of each
 * bucket. The file format belongs to {@code bbolt}, and the rows of the engine to {@code mvcc},
 * {@code lease}, {@code alarm} and {@code member}.
 *
 * <p>A backup contains the members and the cluster id, because etcd's tools expect them. Loading a
 * backup ignores them, because the result is a new cluster.
 */
@NullMarked
package io.metastore.backup;

import org.jspecify.annotations.NullMarked;
