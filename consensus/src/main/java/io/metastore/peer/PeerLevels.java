package io.metastore.peer;

import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps members out whose program is too old for the cluster.
 *
 * @param highest the highest level that this program can run at
 * @param required the level of the cluster, as far as this member knows
 * @param admission is asked about each member whose program can run at that level
 */
public record PeerLevels(int highest, IntSupplier required, Admission admission) {
    /** Decides whether a restored cluster lets a member with a certain program connect. */
    @FunctionalInterface
    public interface Admission {
        boolean admits(long memberId, int highestLevel);
    }

    /** For a process that is no member. */
    public static final PeerLevels NONE = new PeerLevels(0, () -> 0);

    public PeerLevels(int highest, IntSupplier required) {
        this(highest, required, (memberId, level) -> true);
    }

    /** Why there must be no connection with the sender of a handshake; null if there may be one. */
    @Nullable String rejection(Handshake other) {
        int level = required.getAsInt();
        if (other.highestLevel() >= level) {
            long id = other.sender().memberId();
            return admission.admits(id, other.highestLevel())
                    ? null
                    : "the cluster was restored, and the program of member %x cannot show that it has the same data; install a newer version of MetaStore there"
                            .formatted(id);
        }
        return ("the cluster is at level %d, but the program of member %x can only run up to level"
                        + " %d; install a newer version of MetaStore there")
                .formatted(level, other.sender().memberId(), other.highestLevel());
    }
}
