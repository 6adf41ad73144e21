package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.metastore.peer.AnswerReceiver;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestFailure;
import io.metastore.raft.jraft.network.ExtraFields;
import io.metastore.raft.jraft.network.PeerIds;
import io.metastore.raft.jraft.network.PeerRequests;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Calls an election without waiting for the timeout, when the connection to the leader has closed
 * and a new one is refused (ADR 0098). The other voters grant their pre-votes only after refusals
 * of their own. If this leads to nothing, the usual election follows. Any thread.
 */
final class EarlyElection {
    /** A process that is being killed may still accept a connection, and then reset it. */
    private static final int PROBES_MAX = 3;

    private static final long PROBE_MILLIS_MAX = 500;

    /** The voters ask in turns, because candidates that begin together split the vote. */
    private static final long TURN_MILLIS = 15;

    private static final int TURNS = 20;

    /** A leader that has said that it serves no reads by lease. */
    private record Leader(long id, long term) {}

    private final GuardedNode node;
    private final PeerTransport transport;
    private final Executor threads;
    private final long selfId;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile Leader leader = new Leader(PeerIds.NONE, 0);

    /** From the refusal until the last turn, or until this member has granted a pre-vote. */
    private volatile boolean asking;

    /**
     * @param threads run what may wait for the disk
     */
    EarlyElection(GuardedNode node, PeerTransport transport, Executor threads) {
        this.node = node;
        this.transport = transport;
        this.threads = threads;
        this.selfId = PeerIds.idOf(node.getServerId());
    }

    /** Notes a request of a leader. Cheap. */
    void heard(AppendEntriesRequest request) {
        if (request.getTerm() > leader.term() && ExtraFields.readsByIndex(request)) {
            leader = new Leader(PeerIds.idOf(request.getServerId()), request.getTerm());
        }
    }

    void disconnected(long memberId) {
        Leader suspect = leader;
        if (suspect.id() == memberId && running.compareAndSet(false, true)) {
            probe(suspect, PROBES_MAX);
        }
    }

    private void probe(Leader suspect, int probesLeft) {
        var receiver =
                new AnswerReceiver<Message>() {
                    @Override
                    public void answered(Message answer) {
                        running.set(false);
                    }

                    @Override
                    public void failed(RequestFailure failure) {
                        if (failure.isRefusedConnection()) {
                            asking = true;
                            threads.execute(() -> turn(suspect, 0));
                        } else if (probesLeft > 1) {
                            probe(suspect, probesLeft - 1);
                        } else {
                            running.set(false);
                        }
                    }
                };
        transport.send(
                suspect.id(),
                PeerRequests.KNOWN_MEMBERS,
                Empty.getDefaultInstance(),
                PROBE_MILLIS_MAX,
                receiver);
    }

    /** Each turn ends the lease again, because the leader's last requests may arrive late. */
    private void turn(Leader gone, int number) {
        if (number == TURNS || !node.endLease(gone.term())) {
            asking = false;
            running.set(false);
            return;
        }
        List<Long> voters = votersWithout(gone.id());
        if (asking && voters.contains(selfId) && voters.get(number % voters.size()) == selfId) {
            node.fields.checkLeader();
        }
        CompletableFuture.delayedExecutor(TURN_MILLIS, TimeUnit.MILLISECONDS, threads)
                .execute(() -> turn(gone, number + 1));
    }

    private List<Long> votersWithout(long leaderId) {
        return node.unlessBlocked(
                () ->
                        node.fields.configuration().listPeers().stream()
                                .map(PeerIds::idOf)
                                .filter(id -> id != leaderId)
                                .sorted()
                                .toList(),
                List.of());
    }

    /** Of two members that ask each other with equal logs, only the lower ID gets a pre-vote. */
    Message preVote(RequestVoteRequest request) {
        Message answer = node.handlePreVoteRequest(request);
        if (asking && answer instanceof RequestVoteResponse vote && vote.getGranted()) {
            var candidate = new LogId(request.getLastLogIndex(), request.getLastLogTerm());
            if (selfId < PeerIds.idOf(request.getServerId())
                    && candidate.equals(node.fields.log().getLastLogId(false))) {
                return vote.toBuilder().setGranted(false).build();
            }
            asking = false;
        }
        return answer;
    }
}
