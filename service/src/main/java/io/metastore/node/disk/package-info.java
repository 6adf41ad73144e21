/**
 * The disk of the data directory: how much space is free on this member and on the leader, and how
 * much the files use. Frees what the member can do without. Rejects nothing itself; that is the
 * task of {@code node.limits}.
 */
@NullMarked
package io.metastore.node.disk;

import org.jspecify.annotations.NullMarked;
