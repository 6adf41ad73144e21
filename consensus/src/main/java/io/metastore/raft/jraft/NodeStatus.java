package io.metastore.raft.jraft;

import io.metastore.raft.ConsensusStatus;
import io.metastore.raft.Role;
import io.metastore.raft.jraft.network.PeerIds;
import io.metastore.raft.jraft.storage.VoteFile;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Builds a member's {@link ConsensusStatus} from the parts of the library. While the library is
 * blocked, the leader, the voters and the indexes are the last known ones. Any thread.
 */
final class NodeStatus {
    private final GuardedNode node;
    private final StateMachineDriver driver;
    private final VoteFile voteFile;
    private volatile long lastLeaderId = PeerIds.NONE;
    private volatile long lastAppliedIndex;
    private volatile Set<Long> lastVoters = Set.of();

    NodeStatus(GuardedNode node, StateMachineDriver driver, VoteFile voteFile) {
        this.node = node;
        this.driver = driver;
        this.voteFile = voteFile;
    }

    ConsensusStatus read() {
        if (!node.getNodeState().isActive() || driver.failure() != null) {
            return stopped();
        }
        long applied = appliedIndex();
        return new ConsensusStatus(
                role(),
                leaderId(),
                voteFile.getTerm(),
                Math.max(applied, index(node::getLastCommittedIndex)),
                applied,
                Math.max(applied, index(node::getLastLogIndex)));
    }

    /** {@link PeerIds#NONE} if no leader is known. */
    long leaderId() {
        long id = node.unlessBlocked(() -> PeerIds.idOf(node.getLeaderId()), lastLeaderId);
        lastLeaderId = id;
        return id;
    }

    Set<Long> voters() {
        Set<Long> ids =
                node.unlessBlocked(
                        () ->
                                node.fields.configuration().getConf().getPeers().stream()
                                        .map(PeerIds::idOf)
                                        .collect(Collectors.toUnmodifiableSet()),
                        lastVoters);
        lastVoters = ids;
        return ids;
    }

    /** Includes the library's own entries, which the driver does not see. */
    long appliedIndex() {
        long applied = Math.max(lastAppliedIndex, index(node::getLastAppliedLogIndex));
        lastAppliedIndex = applied;
        return Math.max(applied, driver.appliedIndex().get());
    }

    private long index(Supplier<Long> getter) {
        try {
            return node.unlessBlocked(getter, 0L);
        } catch (IllegalStateException e) {
            // The library has not started yet, or has stopped.
            return 0;
        }
    }

    private ConsensusStatus stopped() {
        long applied = driver.appliedIndex().get();
        return new ConsensusStatus(
                Role.STOPPED, PeerIds.NONE, voteFile.getTerm(), applied, applied, applied);
    }

    Role role() {
        return switch (node.getNodeState()) {
            case STATE_LEADER, STATE_TRANSFERRING -> Role.LEADER;
            case STATE_CANDIDATE -> Role.CANDIDATE;
            case STATE_FOLLOWER -> Role.FOLLOWER;
            default -> Role.STOPPED;
        };
    }
}
