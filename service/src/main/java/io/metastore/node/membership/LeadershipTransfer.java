package io.metastore.node.membership;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.api.etcdserverpb.MoveLeaderResponse;
import io.metastore.node.access.Caller;
import io.metastore.node.replication.Leadership;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.raft.Consensus;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** Moves leadership from this member to another voter. Any thread. */
public final class LeadershipTransfer {
    static final long POLL_MILLIS = 20;

    private final ClusterView cluster;
    private final Leadership leadership;
    private final Consensus consensus;
    private final LongPredicate diskStalls;
    private final TaskScheduler timer;
    private final long timeoutMillis;

    LeadershipTransfer(
            ClusterView cluster,
            Leadership leadership,
            Consensus consensus,
            LongPredicate diskStalls,
            TaskScheduler timer,
            long timeoutMillis) {
        this.cluster = cluster;
        this.leadership = leadership;
        this.consensus = consensus;
        this.diskStalls = diskStalls;
        this.timer = timer;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Completes when the other member leads; fails with NOT_LEADER unless this member leads now.
     */
    public CompletionStage<MoveLeaderResponse> move(MoveLeaderRequest request, Caller caller) {
        return caller.asRoot(request, () -> move(request, caller.executor()));
    }

    private CompletionStage<MoveLeaderResponse> move(MoveLeaderRequest request, Executor executor) {
        long target = request.getTargetID();
        if (!leadership.isSelf()) {
            throw EtcdError.NOT_LEADER.exception();
        }
        if (cluster.soundVoters().stream().noneMatch(voter -> voter.getID() == target)) {
            throw EtcdError.BAD_LEADER_TRANSFEREE.exception();
        }
        CompletableFuture<Void> synced = new CompletableFuture<>();
        awaitDisk(target, consensus.activity().appliedIndex(), timeoutMillis / POLL_MILLIS, synced);
        return synced.thenCompose(unused -> move(target, timeoutMillis))
                .thenCompose(moved -> hold(target))
                .thenApplyAsync(moved -> MoveLeaderResponse.getDefaultInstance(), executor);
    }

    /**
     * Both members must store the new term, or they lose their clients. A disk that has only begun
     * to stall shows that when it does not sync what is applied.
     */
    private void awaitDisk(long target, long index, long polls, CompletableFuture<Void> synced) {
        if (target == cluster.self()) {
            synced.complete(null);
        } else if (diskStalls.test(target) || diskStalls.test(cluster.self()) || polls <= 0) {
            synced.completeExceptionally(EtcdError.UNHEALTHY.exception());
        } else if (consensus.activity().sync().syncedIndex() >= index) {
            synced.complete(null);
        } else {
            timer.after(POLL_MILLIS, () -> awaitDisk(target, index, polls - 1, synced));
        }
    }

    /**
     * Keeps the new leader from handing over by priority. It is told before the client gets its
     * response, because this member is often stopped next.
     */
    private CompletionStage<Boolean> hold(long target) {
        return new PeerRequestSender(consensus)
                .holdLeadership(target, leadership.leader().term())
                .handle((outcome, failure) -> failure == null);
    }

    CompletionStage<Void> move(long target, long millis) {
        CompletableFuture<Void> moved = new CompletableFuture<>();
        poll(target, false, millis / POLL_MILLIS, moved);
        return moved;
    }

    /**
     * Requests the transfer until it is accepted, then waits for the new leader. A transfer is
     * refused while the Raft configuration changes.
     */
    private void poll(long target, boolean accepted, long polls, CompletableFuture<Void> moved) {
        if (leadership.leader().memberId() == target) {
            moved.complete(null);
        } else if (polls <= 0) {
            moved.completeExceptionally(EtcdError.TIMEOUT_LEADER_TRANSFER.exception());
        } else if (accepted) {
            timer.after(POLL_MILLIS, () -> poll(target, true, polls - 1, moved));
        } else {
            consensus
                    .transferLeadership(target)
                    .whenComplete(
                            (done, failure) ->
                                    timer.after(
                                            POLL_MILLIS,
                                            () -> poll(target, failure == null, polls - 1, moved)));
        }
    }

    /** Moves leadership before this member stops; gives up after the given time. Blocks. */
    void handOver(Supplier<CompletionStage<Optional<Long>>> successor, long millis) {
        if (!leadership.isSelf()) {
            return;
        }
        try {
            successor
                    .get()
                    .thenCompose(
                            found ->
                                    found.map(id -> move(id, millis))
                                            .orElseGet(
                                                    () -> CompletableFuture.completedStage(null)))
                    .toCompletableFuture()
                    .get(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The others elect a leader when they miss this one.
        }
    }
}
