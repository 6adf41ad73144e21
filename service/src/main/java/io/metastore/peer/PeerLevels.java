package io.metastore.peer;

import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps members out whose program is too old for the cluster.
 *
 * @param highest the highest level that this program can run at
 * @param required the level of the cluster, as far as this member knows
 */
public record PeerLevels(int highest, IntSupplier required) {
    /** For a process that is no member. */
    public static final PeerLevels NONE = new PeerLevels(0, () -> 0);

    /** Why there must be no connection with the sender of a handshake; null if there may be one. */
    @Nullable String rejection(Handshake other) {
        int level = required.getAsInt();
        if (other.highestLevel() >= level) {
            return null;
        }
        return ("the cluster is at level %d, but the program of member %x can only run up to level"
                        + " %d; install a newer version of MetaStore there")
                .formatted(level, other.sender().memberId(), other.highestLevel());
    }
}
