package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.OtherDisks;
import io.metastore.node.disk.OtherDisks.Part;
import io.metastore.node.health.MemberHealth;
import io.metastore.peer.DiskRoom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the disk of this member with those of the other voters (ADR 0010). That decides which
 * writes it accepts and whether it is ready, and a leader that is short of space hands over. The
 * lead only moves from a member without room to one with room, so it cannot go round. Runs on the
 * watchdog thread.
 */
final class DiskComparison {
    /**
     * Equal disks fill up together. After this time, the reports of the others show whether they
     * have.
     */
    static final long CONFIRM_MILLIS = 2 * PeerHealth.TICK_MILLIS + 200;

    /** How long a leader tries to hand over, with the default patience. Writes wait meanwhile. */
    static final long ATTEMPT_MILLIS = 4000;

    /** A leader that has failed to hand over begins the next attempt so long after the last. */
    static final long PERIOD_MILLIS = 30_000;

    /**
     * A member near its limit has room after each snapshot. That counts only when it has lasted.
     */
    static final long RECOVERED_MILLIS = 10_000;

    private final DiskSpace disk;
    private final ClusterView cluster;
    private final PeerHealth peers;
    private final MemberHealth health;
    private final StepAside stepAside;

    /** For each voter that was short of space lately, the time until its room counts. */
    private final Map<Long, Long> recoveringMillis = new HashMap<>();

    private long shortMillis;
    private long attemptMillis;
    private boolean announced;

    DiskComparison(
            DiskSpace disk,
            ClusterView cluster,
            PeerHealth peers,
            MemberHealth health,
            StepAside stepAside) {
        this.disk = disk;
        this.cluster = cluster;
        this.peers = peers;
        this.health = health;
        this.stepAside = stepAside;
    }

    /** Must be called every {@link MemberHealth#TICK_MILLIS}. */
    void tick(boolean leads) {
        String shortage = disk.shortage();
        shortMillis = shortage.isEmpty() ? 0 : shortMillis + MemberHealth.TICK_MILLIS;
        boolean confirmed = shortMillis > CONFIRM_MILLIS;
        List<Member> voters = cluster.voters();
        int majority = voters.size() / 2 + 1;
        List<Long> withRoom = votersWithRoom();
        health.setSpace(shortage, confirmed && withRoom.size() >= majority);

        Optional<Member> successor = successor(withRoom);
        boolean mayTry = attemptMillis < health.patience().millis(ATTEMPT_MILLIS);
        List<DiskRoom> rooms =
                voters.stream().flatMap(voter -> peers.diskRoom(voter.getID()).stream()).toList();
        disk.setOthers(
                new OtherDisks(rooms, majority, part(leads, mayTry && successor.isPresent())));

        if (!leads || !confirmed) {
            attemptMillis = 0;
            announced = false;
        } else if (successor.isPresent()) {
            attemptMillis =
                    (attemptMillis + MemberHealth.TICK_MILLIS)
                            % health.patience().millis(PERIOD_MILLIS);
            if (mayTry) {
                handOver(successor.get(), shortage);
            }
        }
    }

    /** Only an heir can be elected without the vote of this member, which needs its disk. */
    private Optional<Member> successor(List<Long> withRoom) {
        Optional<Member> heir =
                stepAside.heir().filter(member -> withRoom.contains(member.getID()));
        return heir.isPresent() || health.diskStalls()
                ? heir
                : withRoom.stream().findFirst().flatMap(cluster::member);
    }

    /** The other voters whose room has lasted, the best successor first. Once for each tick. */
    private List<Long> votersWithRoom() {
        recoveringMillis.replaceAll((id, millis) -> millis - MemberHealth.TICK_MILLIS);
        recoveringMillis.values().removeIf(millis -> millis <= 0);
        List<Long> others = peers.successors();
        for (long id : others) {
            if (peers.diskRoom(id).orElse(DiskRoom.SUFFICIENT) != DiskRoom.SUFFICIENT) {
                recoveringMillis.put(id, RECOVERED_MILLIS);
            }
        }
        return others.stream()
                .filter(id -> peers.servesWithRoom(id) && !recoveringMillis.containsKey(id))
                .toList();
    }

    private Part part(boolean leads, boolean replaceable) {
        if (leads) {
            return replaceable ? Part.REPLACEABLE_LEADER : Part.LEADER;
        }
        return cluster.isLearner() ? Part.LEARNER : Part.FOLLOWER;
    }

    private void handOver(Member successor, String shortage) {
        if (!announced) {
            announced = true;
            stepAside.announce(successor, shortage);
        }
        stepAside.askToTakeOver(successor);
    }
}
