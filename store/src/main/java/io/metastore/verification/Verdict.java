package io.metastore.verification;

import io.metastore.mvcc.hash.StoreHash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares the hashes of members and determines which members are wrong. Has no side effects. */
final class Verdict {
    private Verdict() {}

    /**
     * Returns the members whose data is wrong. The list is empty if all comparable hashes are
     * equal. Otherwise it has the members that differ from a majority of the cluster, or {@link
     * Inconsistency#NOBODY} if there is no majority. Hashes are comparable if they have the same
     * revision and the same compact revision.
     *
     * @param peers all other members, including those without an answer
     */
    static List<Long> guilty(long memberId, StoreHash own, List<PeerHash> peers) {
        Map<Integer, List<Long>> membersByHash = new LinkedHashMap<>();
        membersByHash.computeIfAbsent(own.hash(), hash -> new ArrayList<>()).add(memberId);
        for (PeerHash peer : peers) {
            if (isComparable(own, peer)) {
                membersByHash
                        .computeIfAbsent(peer.answer().hash().hash(), hash -> new ArrayList<>())
                        .add(peer.memberId());
            }
        }
        if (membersByHash.size() == 1) {
            return List.of();
        }
        int majority = (peers.size() + 1) / 2 + 1;
        boolean decided = membersByHash.values().removeIf(members -> members.size() >= majority);
        return decided
                ? membersByHash.values().stream().flatMap(List::stream).toList()
                : List.of(Inconsistency.NOBODY);
    }

    static boolean areComparable(StoreHash own, List<PeerHash> peers) {
        return peers.stream().allMatch(peer -> isComparable(own, peer));
    }

    static boolean isComparable(StoreHash own, PeerHash peer) {
        return peer.answer() != null
                && peer.answer().hash().compactRevision() == own.compactRevision()
                && peer.answer().hash().revision() == own.revision();
    }
}
