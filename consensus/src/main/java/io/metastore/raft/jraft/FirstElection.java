package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import io.metastore.peer.AnswerReceiver;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestFailure;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.Peer;
import io.metastore.raft.jraft.network.PeerIds;
import io.metastore.raft.jraft.network.PeerRequests;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Gives a new cluster its first leader as soon as a majority of its members has started. Without
 * this, the members would first wait for an election timeout, although there has never been a
 * leader. The voter with the lowest id asks the others whether they would vote for it, until most
 * of them agree. If it does not start, the usual election follows.
 */
final class FirstElection {
    private static final long ASK_AGAIN_MILLIS = 50;

    private final NodeImpl node;
    private final String group;
    private final String self;
    private final List<Long> others;
    private final PeerTransport transport;
    private final Executor threads;
    private final int timeoutMillis;
    private final long deadline;
    private final AtomicInteger missing;

    /**
     * @param threads run what may block for a moment
     */
    FirstElection(
            ConsensusConfig config, NodeImpl node, PeerTransport transport, Executor threads) {
        this.node = node;
        this.group = config.group();
        this.self = PeerIds.peerId(config.self()).toString();
        this.others =
                config.voters().stream()
                        .map(Peer::id)
                        .filter(id -> id != config.self().id())
                        .toList();
        this.transport = transport;
        this.threads = threads;
        this.timeoutMillis = config.electionTimeoutMillis();
        this.deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        this.missing = new AtomicInteger(config.voters().size() / 2);
    }

    /**
     * Whether this member is the one that calls the first election.
     *
     * @param term the member's term; 0 when it has never taken part in an election
     */
    static boolean isCalledBy(ConsensusConfig config, long term) {
        return term == 0
                && config.voters().size() > 1
                && config.voters().stream()
                        .mapToLong(Peer::id)
                        .allMatch(id -> Long.compareUnsigned(config.self().id(), id) <= 0);
    }

    void call() {
        others.forEach(this::ask);
    }

    private void ask(long voter) {
        RequestVoteRequest request =
                RequestVoteRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(self)
                        .setPeerId(PeerIds.peerId(voter).toString())
                        .setTerm(1)
                        .setLastLogIndex(0)
                        .setLastLogTerm(0)
                        .setPreVote(true)
                        .build();
        transport.send(voter, PeerRequests.VOTE, request, timeoutMillis, new Answer(voter));
    }

    private final class Answer implements AnswerReceiver<RequestVoteResponse> {
        private final long voter;

        Answer(long voter) {
            this.voter = voter;
        }

        @Override
        public void answered(RequestVoteResponse answer) {
            if (answer.getGranted() && missing.decrementAndGet() == 0) {
                threads.execute(() -> campaign(node, 0));
            }
        }

        @Override
        public void failed(RequestFailure failure) {
            if (missing.get() > 0 && System.nanoTime() < deadline) {
                CompletableFuture.delayedExecutor(ASK_AGAIN_MILLIS, TimeUnit.MILLISECONDS, threads)
                        .execute(() -> ask(voter));
            }
        }
    }

    /**
     * Starts an election without waiting for a timeout, as a leader asks its successor to.
     *
     * @param term the present term; the library refuses if there has been another election since
     */
    static void campaign(NodeImpl node, long term) {
        String self = node.getNodeId().getPeerId().toString();
        TimeoutNowRequest request =
                TimeoutNowRequest.newBuilder()
                        .setGroupId(node.getGroupId())
                        .setServerId(self)
                        .setPeerId(self)
                        .setTerm(term)
                        .build();
        var unused = node.handleTimeoutNowRequest(request, new NoAnswer());
    }

    private static final class NoAnswer extends RpcRequestClosure {
        NoAnswer() {
            super(null);
        }

        @Override
        public void sendResponse(Message answer) {
            // This member has asked itself.
        }
    }
}
