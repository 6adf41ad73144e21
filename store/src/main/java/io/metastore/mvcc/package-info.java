/**
 * The versions of all keys, stored in an {@code engine}: revisions, range reads at present and past
 * revisions, compaction, and the replay of history. The package knows no clock, no users and no
 * log, and of leases only the id in a record. It has no threads and keeps its state in the engine,
 * so it needs no notice when the engine is restored or a batch is discarded.
 *
 * <p>Rows:
 *
 * <ul>
 *   <li>{@code HISTORY}: main revision (8 bytes, big endian), {@code '_'}, sub revision (8 bytes),
 *       and {@code 't'} at the end for a tombstone. The value is a {@code mvccpb.KeyValue}; a
 *       tombstone has only the key. etcd's backend has the same rows.
 *   <li>{@code LATEST}: maps each live key to the same value as in {@code HISTORY}.
 *   <li>{@code INDEX}: see {@link io.metastore.mvcc.row.IndexKey}; the value is one byte, for a put
 *       or a tombstone. Counting keys at a past revision therefore never reads {@code HISTORY}, and
 *       a range read costs one lookup per returned key.
 *   <li>{@code META}: see {@link io.metastore.mvcc.row.MetaRows}.
 * </ul>
 */
@NullMarked
package io.metastore.mvcc;

import org.jspecify.annotations.NullMarked;
