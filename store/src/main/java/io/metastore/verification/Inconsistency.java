package io.metastore.verification;

import io.metastore.mvcc.hash.StoreHash;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A difference between the data of members.
 *
 * @param what a description
 * @param guilty the members whose data is probably wrong; {@link #NOBODY} if this is unclear
 * @param own the hash of the member that ran the check
 * @param peers the hashes of the other members
 */
public record Inconsistency(String what, List<Long> guilty, StoreHash own, List<PeerHash> peers) {
    /** The member id if it is unclear which member is wrong. */
    public static final long NOBODY = 0;

    public Inconsistency {
        guilty = List.copyOf(guilty);
        peers = List.copyOf(peers);
    }

    /** Returns one line for the operator, with members and revisions. */
    public String text() {
        return "%s members=%s revision=%d compact-revision=%d hash=%08x peers=[%s]"
                .formatted(
                        what,
                        guilty.stream().map(Long::toHexString).collect(Collectors.joining(",")),
                        own.revision(),
                        own.compactRevision(),
                        own.hash(),
                        peers.stream().map(Inconsistency::text).collect(Collectors.joining(", ")));
    }

    private static String text(PeerHash peer) {
        String id = Long.toHexString(peer.memberId());
        return peer.answer() == null
                ? id + ": unknown"
                : "%s: hash=%08x compact-revision=%d"
                        .formatted(
                                id,
                                peer.answer().hash().hash(),
                                peer.answer().hash().compactRevision());
    }
}
