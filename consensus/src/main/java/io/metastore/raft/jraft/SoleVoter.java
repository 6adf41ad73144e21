package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether this member leads as the only voter of its group, and whether it can answer
 * linearizable reads without asking anyone. Any thread.
 */
final class SoleVoter {
    private final PeerId self;
    private final GuardedNode node;
    private final StateMachineDriver driver;
    private final AtomicInteger changesStarted = new AtomicInteger();
    private volatile @Nullable SoleMember soleMember;

    /**
     * The moment when this member was first seen to be the only member of its group.
     *
     * @param changesStarted configuration changes started before that moment
     * @param configurationIndex the last configuration in the log; each term begins with one
     * @param lastLogIndex the last entry that a former member can have acknowledged
     */
    private record SoleMember(int changesStarted, long configurationIndex, long lastLogIndex) {}

    SoleVoter(PeerId self, GuardedNode node, StateMachineDriver driver) {
        this.self = self;
        this.node = node;
        this.driver = driver;
    }

    /** Must be called before each configuration change, which may add a member. */
    void changeStarts() {
        changesStarted.incrementAndGet();
    }

    /** Whether this member leads as the only voter. */
    boolean leads() {
        return leads(true);
    }

    /**
     * Whether every acknowledged write has been applied here. A learner, or a member that has just
     * been removed, may apply an entry and acknowledge it before the only voter has applied it. So
     * this holds only for a group of one, and only after it has applied everything that was in its
     * log when the others were gone.
     */
    boolean answersAlone() {
        return driver.leads() && node.unlessBlocked(this::hasAppliedAlone, false);
    }

    private boolean hasAppliedAlone() {
        int changes = changesStarted.get();
        // A voter that comes or goes gets entries, although the list does not have it.
        if (!leads(false) || node.fields.isChangingConfiguration()) {
            return false;
        }
        long configurationIndex = node.fields.configuration().getId().getIndex();
        SoleMember since = soleMember;
        if (since == null
                || since.changesStarted() != changes
                || since.configurationIndex() != configurationIndex) {
            since = new SoleMember(changes, configurationIndex, node.getLastLogIndex());
            soleMember = since;
        }
        return driver.appliedIndex().get() >= since.lastLogIndex();
    }

    private boolean leads(boolean learnersAllowed) {
        if (!node.isLeader(false)) {
            return false;
        }
        try {
            return node.listPeers().equals(List.of(self))
                    && (learnersAllowed || node.listLearners().isEmpty());
        } catch (IllegalStateException e) {
            // Leadership was lost after the first check; only a leader has the lists.
            return false;
        }
    }
}
