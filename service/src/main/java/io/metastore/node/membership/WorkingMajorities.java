package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.node.health.MemberHealth;
import io.metastore.peer.DiskRoom;
import io.metastore.raft.Consensus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the majorities that could work: voters that sync, and of which each two reach each other.
 * They may be slow or short of space. Any thread.
 *
 * <p>A leader may not see all of such a majority. Say that its disk hangs, and its link to G is
 * cut. Only F knows that F and G could go on. So each member tells the others which of them it
 * could replace. A leader is answered by a majority, and two majorities share a member, so it
 * always hears of one that could work (ADR 0105).
 */
final class WorkingMajorities {
    /**
     * A member offers to lead only with those that have answered it so lately. An old leader may
     * never get its lead back, and must not give it up for a member that has just died.
     */
    static final long NEWS_MILLIS_MAX = PeerHealth.TICK_MILLIS + 300;

    private final ClusterView cluster;
    private final PeerHealth peers;
    private final MemberHealth health;
    private final Consensus consensus;

    WorkingMajorities(
            ClusterView cluster, PeerHealth peers, MemberHealth health, Consensus consensus) {
        this.cluster = cluster;
        this.peers = peers;
        this.health = health;
        this.consensus = consensus;
    }

    /** Whether this member belongs to one, or is connected with all members of one. */
    boolean isConnectedWithOne() {
        List<Long> voters = voters();
        return reachEachOther(partners(voters), majority(voters) - (health.diskStalls() ? 0 : 1));
    }

    /** The voters without which this member could lead one. */
    List<Long> replaceable() {
        List<Long> voters = voters();
        if (!health.mayTakeOver() || !voters.contains(cluster.self())) {
            return List.of();
        }
        long newsMillis = health.patience().millis(NEWS_MILLIS_MAX);
        List<Long> partners =
                those(partners(voters), id -> peers.hasAnsweredWithin(id, newsMillis));
        int needed = majority(voters) - 1;
        return those(
                others(voters),
                spared -> reachEachOther(those(partners, id -> !id.equals(spared)), needed));
    }

    /**
     * The best voter that could lead one without this member. A leader without room takes no data.
     */
    Optional<Member> heir() {
        List<Long> voters = voters();
        List<Long> syncing = those(others(voters), id -> !peers.diskStalls(id));
        // What this member has heard itself is newer than what it is told.
        if (syncing.size() < majority(voters)
                || syncing.stream().noneMatch(peers::couldReplaceThisMember)) {
            return Optional.empty();
        }
        // A member that wakes up from a pause makes its offer before its healthy partner does.
        Predicate<Long> healthyPartner =
                id ->
                        syncing.contains(id)
                                && peers.isFit(id)
                                && reachEachOther(partnersOf(id, syncing), majority(voters) - 1);
        return peers.successors().stream()
                .filter(healthyPartner.or(peers::couldReplaceThisMember))
                .min(Comparator.comparing(id -> peers.diskRoom(id).orElse(DiskRoom.BELOW_QUARTER)))
                .flatMap(cluster::member);
    }

    /** The other voters that sync, and are connected with this one in both directions. */
    private List<Long> partners(List<Long> voters) {
        return those(
                others(voters),
                id ->
                        peers.isActive(id)
                                && !peers.diskStalls(id)
                                && !peers.failsToReach(id, cluster.self()));
    }

    /** Those of the others that respond to this member, and are connected with the given one. */
    private List<Long> partnersOf(long member, List<Long> others) {
        return those(
                others, id -> id != member && peers.isActive(id) && peers.areConnected(member, id));
    }

    /** Whether so many of these members are all connected with each other. */
    private boolean reachEachOther(List<Long> ids, int count) {
        for (int first = 0; count > 0 && first + count <= ids.size(); first++) {
            long chosen = ids.get(first);
            List<Long> rest = ids.subList(first + 1, ids.size());
            if (reachEachOther(those(rest, id -> peers.areConnected(chosen, id)), count - 1)) {
                return true;
            }
        }
        return count <= 0;
    }

    /** Without those of the member list that have yet to get their vote. */
    private List<Long> voters() {
        List<Long> listed = cluster.voters().stream().map(Member::getID).toList();
        return consensus.voters().map(voting -> those(listed, voting::contains)).orElse(listed);
    }

    private List<Long> others(List<Long> voters) {
        return those(voters, id -> id != cluster.self());
    }

    private static int majority(List<Long> voters) {
        return voters.size() / 2 + 1;
    }

    private static List<Long> those(List<Long> ids, Predicate<Long> condition) {
        return ids.stream().filter(condition).toList();
    }
}
