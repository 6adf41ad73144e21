package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.metastore.raft.Consensus;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.NotLeaderException;
import io.metastore.raft.jraft.network.PeerCalls;
import io.metastore.raft.jraft.network.PeerIds;
import io.metastore.raft.jraft.network.PeerRequests;
import io.metastore.raft.jraft.storage.LineageStore;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Obtains read indexes for linearizable reads. A leader asks the library, which asks a majority
 * whether this member still leads. The other members ask the leader, where one request serves all
 * members that are waiting. The library itself would ask the majority once for each of them. Any
 * thread.
 */
final class ReadIndexes {
    private static final byte[] NO_CONTEXT = {};

    private final ConsensusConfig config;
    private final NodeImpl node;
    private final LongSupplier leaderId;
    private final AppliedIndex applied;
    private final PeerCalls peerCalls;
    private final LineageStore lineage;
    private final ReadIndexBatcher batcher;

    ReadIndexes(
            ConsensusConfig config,
            NodeImpl node,
            StateMachineDriver driver,
            LongSupplier leaderId,
            PeerCalls peerCalls,
            LineageStore lineage) {
        this.lineage = lineage;
        this.leaderId = leaderId;
        this.config = config;
        this.node = node;
        this.applied = driver.appliedIndex();
        this.peerCalls = peerCalls;
        this.batcher =
                new ReadIndexBatcher(
                        this::request,
                        CompletableFuture.delayedExecutor(
                                config.electionTimeoutMillis(), TimeUnit.MILLISECONDS));
    }

    /** See {@link Consensus#readBarrier()}. */
    CompletionStage<Long> next() {
        return batcher.join();
    }

    /**
     * Answers another member with the last entry applied here, after a majority has confirmed that
     * this member leads. That entry is at or after every write acknowledged before the call. The
     * answer is 0 when no entry has been applied since the start or the last snapshot.
     */
    CompletionStage<byte[]> nextForPeer(byte[] termId) {
        long followedId = termId.length == Long.BYTES ? ByteBuffer.wrap(termId).getLong() : 0;
        if (followedId != 0 && followedId != lineage.own().getId()) {
            // An index of this log may mean nothing in the log of that member.
            return CompletableFuture.failedStage(new NotLeaderException("another term has begun"));
        }
        return batcher.join()
                .thenApply(
                        confirmed ->
                                ByteBuffer.allocate(Long.BYTES)
                                        .putLong(applied.lastEntry())
                                        .array());
    }

    private CompletionStage<Long> request() {

        long leader = leaderId.getAsLong();
        if (leader == PeerIds.NONE || node.isLeader(false)) {
            return requestFromLibrary();
        }
        return peerCalls
                .call(
                        leader,
                        PeerRequests.CALL_FOR_READ_INDEX,
                        ByteBuffer.allocate(Long.BYTES).putLong(lineage.followed().getId()).array(),
                        config.electionTimeoutMillis())
                .thenCompose(answer -> awaitApplied(ByteBuffer.wrap(answer).getLong()));
    }

    /** When the leader's answer is 0, only the library knows the index to wait for. */
    private CompletionStage<Long> awaitApplied(long entry) {
        return entry == 0 ? requestFromLibrary() : applied.await(entry);
    }

    /** See {@link Consensus#confirmedBarrier()}. */
    CompletionStage<Long> confirmed() {
        return requestFromLibrary(ReadOnlyOption.ReadOnlySafe);
    }

    private CompletionStage<Long> requestFromLibrary() {
        return requestFromLibrary(node.getRaftOptions().getReadOnlyOptions());
    }

    private CompletionStage<Long> requestFromLibrary(ReadOnlyOption how) {
        var call = new ReadIndexCall();
        try {
            node.readIndex(how, NO_CONTEXT, call);
        } catch (IllegalStateException e) {
            call.refused(e);
        }
        return call.answer();
    }
}
