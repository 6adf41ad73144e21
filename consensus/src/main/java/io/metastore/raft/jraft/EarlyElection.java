package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import io.metastore.peer.AnswerReceiver;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestFailure;
import io.metastore.peer.RequestHandler.Answer;
import io.metastore.raft.jraft.network.ExtraFields;
import io.metastore.raft.jraft.network.PeerIds;
import io.metastore.raft.jraft.network.PeerRequests;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Calls an election without waiting for the timeout, when the connection to the leader has closed
 * and a new one is refused (ADR 0098), or when the leader resigns. The other voters grant their
 * pre-votes only after they have learned the same. If this leads to nothing, the usual election
 * follows. Any thread.
 */
final class EarlyElection {
    /** A process that is being killed may still accept a connection, and then reset it. */
    private static final int PROBES_MAX = 3;

    private static final long PROBE_MILLIS_MAX = 500;

    /** The voters ask in turns, because candidates that begin together split the vote. */
    private static final long TURN_MILLIS = 15;

    private static final int TURNS = 20;

    /**
     * @param readsByIndex whether it has said that it serves no reads by lease
     */
    private record Leader(long id, long term, boolean readsByIndex) {}

    private final GuardedNode node;
    private final PeerTransport transport;
    private final Executor threads;
    private final BooleanSupplier hasJustAsked;
    private final long selfId;
    private final Map<Long, Long> crossedInTerm = new ConcurrentHashMap<>();
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile Leader leader = new Leader(PeerIds.NONE, 0, false);

    /**
     * From the refusal or resignation until the last turn, or until this member has granted a
     * pre-vote.
     */
    private volatile boolean asking;

    /**
     * @param threads run what may wait for the disk
     * @param hasJustAsked whether this member has asked for pre-votes a moment ago, for any reason
     */
    EarlyElection(
            GuardedNode node,
            PeerTransport transport,
            Executor threads,
            BooleanSupplier hasJustAsked) {
        this.hasJustAsked = hasJustAsked;
        this.node = node;
        this.transport = transport;
        this.threads = threads;
        this.selfId = PeerIds.idOf(node.getServerId());
    }

    /** Notes a request of a leader. Cheap. */
    void heard(AppendEntriesRequest request) {
        if (request.getTerm() > leader.term()) {
            long id = PeerIds.idOf(request.getServerId());
            leader = new Leader(id, request.getTerm(), ExtraFields.readsByIndex(request));
        }
    }

    /** Lets the others elect at once. They ignore it unless this member has led in that term. */
    void resign(long term, List<Long> others) {
        node.giveUpLease(term);
        var unheeded =
                new AnswerReceiver<Message>() {
                    @Override
                    public void answered(Message answer) {
                        // The election shows the result.
                    }

                    @Override
                    public void failed(RequestFailure failure) {
                        // That member waits for the timeout, or for the next resignation.
                    }
                };
        for (long id : others) {
            transport.send(
                    id, PeerRequests.RESIGNATION, Int64Value.of(term), PROBE_MILLIS_MAX, unheeded);
        }
    }

    void resigned(long memberId, Int64Value term, Answer answer) {
        answer.send(Empty.getDefaultInstance());
        Leader gone = leader;
        if (gone.id() == memberId
                && gone.term() == term.getValue()
                && running.compareAndSet(false, true)) {
            begin(gone);
        }
    }

    private void begin(Leader gone) {
        asking = true;
        threads.execute(() -> turn(gone, 0));
    }

    void disconnected(long memberId) {
        Leader suspect = leader;
        if (suspect.id() == memberId
                && suspect.readsByIndex()
                && running.compareAndSet(false, true)) {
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
                            begin(suspect);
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

    /**
     * Of two members that ask each other with equal logs, only the lower ID gets a pre-vote. That
     * also holds in a usual election.
     */
    Message preVote(RequestVoteRequest request) {
        boolean crosses = hasJustAsked.getAsBoolean();
        // It waits for the disk, and this member may ask meanwhile.
        Message answer = node.handlePreVoteRequest(request);
        crosses |= hasJustAsked.getAsBoolean();
        if (answer instanceof RequestVoteResponse vote && vote.getGranted()) {
            var candidate = new LogId(request.getLastLogIndex(), request.getLastLogTerm());
            long id = PeerIds.idOf(request.getServerId());
            if (selfId < id
                    && candidate.equals(node.fields.log().getLastLogId(false))
                    && (asking || (crosses && isFirstCrossing(id, request.getTerm())))) {
                return vote.toBuilder().setGranted(false).build();
            }
            asking = false;
        }
        return answer;
    }

    /** This member may be unable to win, so it stands in another's way only once in a term. */
    private boolean isFirstCrossing(long memberId, long term) {
        return !Objects.equals(crossedInTerm.put(memberId, term), term);
    }
}
