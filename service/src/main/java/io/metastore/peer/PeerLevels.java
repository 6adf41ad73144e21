package io.metastore.peer;

import java.util.function.IntSupplier;
import java.util.function.LongToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps members out whose program is too old for the cluster.
 *
 * @param highest the highest level that this program can run at
 * @param required the level of the cluster, as far as this member knows
 * @param toBeCompared the level that the program of a member needs so that its data can be
 *     compared; 0 if it need not be
 */
public record PeerLevels(int highest, IntSupplier required, LongToIntFunction toBeCompared) {
    /** For a process that is no member. */
    public static final PeerLevels NONE = new PeerLevels(0, () -> 0);

    public PeerLevels(int highest, IntSupplier required) {
        this(highest, required, memberId -> 0);
    }

    /** Why there must be no connection with the sender of a handshake; null if there may be one. */
    @Nullable String rejection(Handshake other) {
        int level = required.getAsInt();
        if (other.highestLevel() >= level) {
            long id = other.sender().memberId();
            return other.highestLevel() >= toBeCompared.applyAsInt(id)
                    ? null
                    : "the cluster was restored, and the program of member %x cannot show that it has the same data; install a newer version of MetaStore there"
                            .formatted(id);
        }
        return ("the cluster is at level %d, but the program of member %x can only run up to level"
                        + " %d; install a newer version of MetaStore there")
                .formatted(level, other.sender().memberId(), other.highestLevel());
    }
}
