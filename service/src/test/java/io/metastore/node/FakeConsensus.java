package io.metastore.node;

import io.metastore.raft.Activity;
import io.metastore.raft.Consensus;
import io.metastore.raft.ConsensusStatus;
import io.metastore.raft.GroupChange;
import io.metastore.raft.GroupConfiguration;
import io.metastore.raft.Lineage;
import io.metastore.raft.NotLeaderException;
import io.metastore.raft.Peer;
import io.metastore.raft.PeerHandler;
import io.metastore.raft.Role;
import io.metastore.raft.SnapshotTransfer;
import io.metastore.raft.StateMachine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Remembers what it is asked for; the test answers. */
public final class FakeConsensus implements Consensus {
    public List<SnapshotTransfer> transfers = List.of();
    public final List<CompletableFuture<Long>> barriers = new ArrayList<>();
    public final List<byte[]> proposed = new ArrayList<>();
    public int snapshots;
    public boolean soleVoter;
    public long committedIndex;
    public long appliedIndex;
    public long uncommitted;

    /** Whether what is proposed is committed and applied at once, or never. */
    public boolean committing;

    /** What the node applies entries to; null before it has started. */
    public @Nullable StateMachine machine;

    /** Who answers calls to the leader; nobody when null. */
    public @Nullable PeerHandler leader;

    /** How other members answer. */
    public BiFunction<Long, byte[], CompletionStage<byte[]>> memberCalls =
            (memberId, request) -> CompletableFuture.failedFuture(new NotLeaderException("down"));

    /** Who belongs to the group; nobody can tell when null. */
    public @Nullable GroupConfiguration group;

    public final List<GroupChange> changes = new ArrayList<>();

    public Supplier<Activity> activity = Consensus.super::activity;

    /** The members that it was asked to hand over to. */
    public final List<Long> successors = new ArrayList<>();

    public boolean aside;
    public boolean resigned;
    public Optional<Set<Long>> voters = Optional.empty();
    public Optional<Lineage> lineage = Optional.empty();

    private List<Peer> addresses = List.of();

    @Override
    public Activity activity() {
        return activity.get();
    }

    @Override
    public Optional<Lineage> lineage() {
        return lineage;
    }

    @Override
    public void standAside(boolean aside) {
        this.aside = aside;
    }

    @Override
    public Optional<Set<Long>> voters() {
        return voters;
    }

    @Override
    public void resign() {
        resigned = true;
    }

    /** The barrier asked for last. */
    public CompletableFuture<Long> barrier() {
        return barriers.get(barriers.size() - 1);
    }

    @Override
    public void start(StateMachine machine, PeerHandler handler) {
        this.machine = machine;
    }

    @Override
    public CompletionStage<Void> propose(byte[] entry) {
        proposed.add(entry);
        return committing ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
    }

    @Override
    public CompletionStage<Long> readBarrier() {
        CompletableFuture<Long> barrier = new CompletableFuture<>();
        barriers.add(barrier);
        return barrier;
    }

    @Override
    public boolean answersAlone() {
        return soleVoter;
    }

    @Override
    public CompletionStage<byte[]> callLeader(byte[] request, long timeoutMillis) {
        PeerHandler handler = leader;
        return handler == null
                ? CompletableFuture.failedFuture(new UnsupportedOperationException())
                : handler.handleAsLeader(request);
    }

    @Override
    public CompletionStage<byte[]> callMember(long memberId, byte[] request, long timeoutMillis) {
        return memberCalls.apply(memberId, request);
    }

    @Override
    public void reachAt(Collection<Peer> members) {
        addresses = List.copyOf(members);
    }

    @Override
    public Optional<Peer> addressOf(long memberId) {
        return addresses.stream().filter(peer -> peer.id() == memberId).findFirst();
    }

    @Override
    public CompletionStage<GroupConfiguration> configuration() {
        GroupConfiguration now = group;
        return now == null
                ? CompletableFuture.failedFuture(new UnsupportedOperationException())
                : CompletableFuture.completedFuture(now);
    }

    @Override
    public CompletionStage<Void> change(GroupChange change) {
        GroupConfiguration before = group;
        if (before == null) {
            return CompletableFuture.failedFuture(new UnsupportedOperationException());
        }
        Set<Long> voters = new HashSet<>(before.voters());
        Set<Long> learners = new HashSet<>(before.learners());
        long id = change.memberId();
        switch (change.kind()) {
            case ADD_LEARNER -> learners.add(id);
            case REMOVE_LEARNER -> learners.remove(id);
            case ADD_VOTER -> voters.add(id);
            case REMOVE_VOTER -> voters.remove(id);
        }
        changes.add(change);
        group = new GroupConfiguration(voters, learners);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> transferLeadership(long memberId) {
        successors.add(memberId);
        return CompletableFuture.failedFuture(new UnsupportedOperationException());
    }

    @Override
    public void snapshot() {
        snapshots++;
    }

    @Override
    public List<SnapshotTransfer> transfers() {
        return transfers;
    }

    @Override
    public ConsensusStatus status() {
        return new ConsensusStatus(
                Role.LEADER, 1, 1, committedIndex, appliedIndex, committedIndex + uncommitted);
    }

    @Override
    public void close() {}
}
