/**
 * What a member keeps on disk for the library: log, vote and Raft snapshots. Most classes detect
 * damage that the library would overlook.
 */
@NullMarked
package io.metastore.raft.jraft.storage;

import org.jspecify.annotations.NullMarked;
