package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.google.protobuf.Message;
import io.metastore.Eventually;
import io.metastore.address.PeerAddress;
import io.metastore.peer.AnswerReceiver;
import io.metastore.peer.PeerIdentity;
import io.metastore.peer.PeerLevels;
import io.metastore.peer.PeerSettings;
import io.metastore.peer.PeerTraffic;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestFailure;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.Peer;
import io.metastore.raft.PeerHandler;
import io.metastore.raft.ReadMode;
import io.metastore.raft.Role;
import io.metastore.raft.jraft.network.PeerAccess;
import io.metastore.raft.jraft.network.PeerIds;
import io.metastore.raft.jraft.network.PeerRequests;
import io.metastore.raft.jraft.storage.RaftLog;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One member on a loopback port. A restart creates a new consensus and a new state machine. */
public final class TestMember implements AutoCloseable {
    public static final String GROUP = "test";

    /**
     * Longer than any pause of a busy machine, so that a leader stays one until a test ends that.
     * {@link #campaign} starts elections.
     */
    static final int ELECTION_MILLIS = 20_000;

    static final int HEARTBEAT_MILLIS = 100;

    private static final int SILENCE_MILLIS = 20_000;

    /** The handler never answers this call. */
    static final String NEVER = "never";

    /** The handler fails this call. */
    static final String FAIL = "fail";

    private final ConsensusConfig config;
    private final int silenceMillis;
    private ConsensusObserver observer = ConsensusObserver.NONE;
    private RecordingMachine machine = new RecordingMachine();
    private JRaftConsensus consensus;

    public TestMember(ConsensusConfig config) {
        this(config, SILENCE_MILLIS);
    }

    /**
     * @param silenceMillis how long a connection to a member may be silent before it is replaced
     */
    public TestMember(ConsensusConfig config, int silenceMillis) {
        this.config = config;
        this.silenceMillis = silenceMillis;
        this.consensus = create();
    }

    public static ConsensusConfig config(Peer self, List<Peer> voters, Path directory) {
        return config(self, voters, voters, directory);
    }

    public static ConsensusConfig config(
            Peer self, List<Peer> voters, List<Peer> peers, Path directory) {
        return new ConsensusConfig(
                GROUP,
                self,
                voters,
                peers,
                self.host(),
                self.port(),
                directory,
                ELECTION_MILLIS,
                HEARTBEAT_MILLIS,
                ReadMode.INDEX,
                false,
                0);
    }

    /** The same member with other times. */
    static ConsensusConfig withTimes(
            ConsensusConfig config, int electionTimeoutMillis, int heartbeatIntervalMillis) {
        return new ConsensusConfig(
                config.group(),
                config.self(),
                config.voters(),
                config.peers(),
                config.listenHost(),
                config.listenPort(),
                config.directory(),
                electionTimeoutMillis,
                heartbeatIntervalMillis,
                config.readMode(),
                config.forceNewCluster(),
                config.absenceBytesMax());
    }

    /** Answers with the request and this member's id. */
    private CompletionStage<byte[]> answer(byte[] request) {
        String call = new String(request, StandardCharsets.UTF_8);
        if (call.equals(NEVER)) {
            return new CompletableFuture<>();
        }
        if (call.equals(FAIL)) {
            throw new IllegalStateException("handler failed");
        }
        String text = call + "@" + config.self().id();
        return CompletableFuture.completedStage(text.getBytes(StandardCharsets.UTF_8));
    }

    private JRaftConsensus create() {
        return new JRaftConsensus(config, PeerAccess.NONE, silenceMillis, observer);
    }

    private final class Handler implements PeerHandler {
        @Override
        public CompletionStage<byte[]> handleAsLeader(byte[] request) {
            return answer(request);
        }

        @Override
        public CompletionStage<byte[]> handleAsMember(byte[] request) {
            return answer(("member " + text(request)).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    public TestMember start() {
        consensus.start(machine, new Handler());
        return this;
    }

    TestMember start(ConsensusObserver observer) {
        this.observer = observer;
        return restart();
    }

    TestMember restart() {
        return restart(() -> {});
    }

    /** Restarts the member; the argument runs before each snapshot is loaded. */
    TestMember restart(Runnable beforeLoading) {
        machine = new RecordingMachine(beforeLoading);
        consensus = create();
        return start();
    }

    TestMember restartApplyingAfter(CompletableFuture<Void> mayApply) {
        machine = new RecordingMachine();
        machine.mayApply = mayApply;
        consensus = create();
        return start();
    }

    long id() {
        return config.self().id();
    }

    public ConsensusConfig config() {
        return config;
    }

    JRaftConsensus consensus() {
        return consensus;
    }

    public RecordingMachine machine() {
        return machine;
    }

    Role role() {
        return consensus.status().role();
    }

    public boolean leads() {
        return role() == Role.LEADER
                && machine.events().stream().anyMatch(event -> event.startsWith("leading"));
    }

    /** Starts an election without waiting for the timeout, as a leader asks its successor to. */
    void campaign() {
        long term = consensus.status().term();
        node().ifPresent(node -> FirstElection.campaign(node, term));
    }

    /**
     * Takes a snapshot and returns when the log is truncated. The files of the snapshot are there
     * before that, so they are no sign of it.
     */
    void takeSnapshot() {
        Eventually.until("a snapshot of member " + id(), this::hasTakenSnapshot);
    }

    /** Returns false when another snapshot was being taken. */
    private boolean hasTakenSnapshot() {
        var taken = new CompletableFuture<Boolean>();
        node().orElseThrow().snapshot(status -> taken.complete(status.isOk()));
        return Eventually.get(taken);
    }

    /** The library's node, which is missing while the member is closed. */
    Optional<NodeImpl> node() {
        Node node = NodeManager.getInstance().get(GROUP, PeerIds.peerId(id()));
        return node instanceof NodeImpl running ? Optional.of(running) : Optional.empty();
    }

    RaftLog log() {
        return (RaftLog)
                node().orElseThrow().getOptions().getServiceFactory().createLogStorage("", null);
    }

    CompletionStage<Void> propose(String entry) {
        return consensus.propose(entry.getBytes(StandardCharsets.UTF_8));
    }

    public void commit(String entry) {
        Eventually.get(propose(entry));
    }

    String call(String request) {
        return call(request, 60_000);
    }

    String call(String request, long timeoutMillis) {
        byte[] answer =
                Eventually.get(
                        consensus.callLeader(
                                request.getBytes(StandardCharsets.UTF_8), timeoutMillis));
        return new String(answer, StandardCharsets.UTF_8);
    }

    /** Sends a request as another process would, and returns the answer or the refusal. */
    String answerTo(PeerIdentity from, Message request) {
        var settings =
                new PeerSettings(
                        from, PeerLevels.NONE, Optional.empty(), 60_000, 60_000, PeerTraffic.NONE);
        var address = new PeerAddress("127.0.0.1", config.listenPort(), false);
        var answer = new CompletableFuture<String>();
        try (var transport = new PeerTransport(settings, id -> List.of(address), Runnable::run)) {
            transport.send(
                    id(),
                    PeerRequests.typeOf(request),
                    request,
                    60_000,
                    new AnswerReceiver<Message>() {
                        @Override
                        public void answered(Message message) {
                            answer.complete("answered: " + message);
                        }

                        @Override
                        public void failed(RequestFailure failure) {
                            answer.complete(failure.getMessage());
                        }
                    });
            return Eventually.get(answer);
        }
    }

    /** Calls a member, whether it leads or not. */
    String callMember(long memberId, String request) {
        return text(
                Eventually.get(
                        consensus.callMember(
                                memberId, request.getBytes(StandardCharsets.UTF_8), 60_000)));
    }

    @Override
    public void close() {
        consensus.close();
    }
}
