package io.metastore.simulation;

import com.google.protobuf.ByteString;
import io.metastore.raft.Activity;
import io.metastore.raft.Consensus;
import io.metastore.raft.ConsensusStatus;
import io.metastore.raft.EntryId;
import io.metastore.raft.GroupChange;
import io.metastore.raft.GroupConfiguration;
import io.metastore.raft.Lineage;
import io.metastore.raft.LogDrop;
import io.metastore.raft.NotLeaderException;
import io.metastore.raft.Peer;
import io.metastore.raft.PeerHandler;
import io.metastore.raft.SnapshotTransfer;
import io.metastore.raft.StateMachine;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Tells {@link Promises} what goes into the real consensus of a member, and what comes out. */
@SuppressWarnings("FutureReturnValueIgnored") // callers get the stages of the real one
record CheckedConsensus(Consensus real, long self, Promises promises) implements Consensus {
    @Override
    public void start(StateMachine machine, PeerHandler handler) {
        long lastTerm = promises.term(self);
        promises.starting(self);
        real.start(new CheckedMachine(machine), handler);
        promises.started(self, real.status().term(), lastTerm);
    }

    @Override
    public CompletionStage<Void> propose(byte[] entry) {
        ByteString copy = ByteString.copyFrom(entry);
        promises.proposed(copy);
        CompletionStage<Void> taken = real.propose(entry);
        taken.whenComplete(
                (done, failure) -> {
                    Throwable cause =
                            failure instanceof CompletionException ? failure.getCause() : failure;
                    if (cause instanceof NotLeaderException) {
                        promises.decided(copy);
                    }
                });
        return taken;
    }

    @Override
    public CompletionStage<Long> readBarrier() {
        long applied = promises.applied();
        CompletionStage<Long> point = real.readBarrier();
        point.thenAccept(index -> promises.readPoint(readable(index, applied), applied));
        return point;
    }

    /**
     * A member that is alone does not wait for the entries that it is applying, since nobody else
     * has them.
     */
    private long readable(long index, long applied) {
        return index < applied && real.answersAlone()
                ? Math.max(index, promises.given(self))
                : index;
    }

    @Override
    public CompletionStage<Void> change(GroupChange change) {
        promises.changing(self, change);
        CompletionStage<Void> changed = real.change(change);
        changed.thenRun(() -> promises.count(change.kind().name()));
        return changed;
    }

    @Override
    public CompletionStage<Void> transferLeadership(long memberId) {
        CompletionStage<Void> asked = real.transferLeadership(memberId);
        asked.thenRun(() -> promises.count("hand-overs"));
        return asked;
    }

    @Override
    public CompletionStage<Long> confirmedBarrier() {
        return real.confirmedBarrier();
    }

    @Override
    public boolean answersAlone() {
        return real.answersAlone();
    }

    @Override
    public CompletionStage<byte[]> callLeader(byte[] request, long timeoutMillis) {
        return real.callLeader(request, timeoutMillis);
    }

    @Override
    public CompletionStage<byte[]> callMember(long memberId, byte[] request, long timeoutMillis) {
        return real.callMember(memberId, request, timeoutMillis);
    }

    @Override
    public void reachAt(Collection<Peer> members) {
        real.reachAt(members);
    }

    @Override
    public CompletionStage<GroupConfiguration> configuration() {
        return real.configuration();
    }

    @Override
    public void snapshot() {
        real.snapshot();
    }

    @Override
    public CompletionStage<Void> dropLog(LogDrop how) {
        return real.dropLog(how).thenRun(() -> promises.count("logs dropped"));
    }

    @Override
    public Optional<Lineage> lineage() {
        return real.lineage();
    }

    @Override
    public Optional<Peer> addressOf(long memberId) {
        return real.addressOf(memberId);
    }

    @Override
    public CompletionStage<byte[]> callAsStranger(
            Peer address, byte[] request, long timeoutMillis) {
        return real.callAsStranger(address, request, timeoutMillis);
    }

    @Override
    public List<SnapshotTransfer> transfers() {
        return real.transfers();
    }

    @Override
    public ConsensusStatus status() {
        return real.status();
    }

    @Override
    public Activity activity() {
        return real.activity();
    }

    @Override
    public void standAside(boolean aside) {
        real.standAside(aside);
    }

    @Override
    public Optional<Set<Long>> voters() {
        return real.voters();
    }

    @Override
    public void resign() {
        promises.count("resignations");
        real.resign();
    }

    @Override
    public void close() {
        real.close();
    }

    private final class CheckedMachine implements StateMachine {
        private final StateMachine machine;
        private boolean follows;

        CheckedMachine(StateMachine machine) {
            this.machine = machine;
        }

        @Override
        public void apply(long index, long term, byte[] entry) {
            promises.applying(self, index, term, entry);
            machine.apply(index, term, entry);
        }

        @Override
        public void leaderChanged(long leaderId, long term) {
            follows = true;
            promises.follows(self, leaderId, term);
            machine.leaderChanged(leaderId, term);
        }

        @Override
        public void loadSnapshot(Path directory) {
            promises.count(follows ? "snapshots installed" : "snapshots loaded");
            machine.loadSnapshot(directory);
        }

        @Override
        public void appended(byte[] entry) {
            machine.appended(entry);
        }

        @Override
        public long appliedIndexIn(Path snapshot) {
            return machine.appliedIndexIn(snapshot);
        }

        @Override
        public EntryId appliedAtStart() {
            return machine.appliedAtStart();
        }

        @Override
        public void applyBatchEnded() {
            machine.applyBatchEnded();
        }

        @Override
        public CompletionStage<Void> saveSnapshot(Path directory) {
            return machine.saveSnapshot(directory);
        }

        @Override
        public void snapshotAbandoned(Throwable cause) {
            machine.snapshotAbandoned(cause);
        }

        @Override
        public void leadershipStarted(long term) {
            machine.leadershipStarted(term);
        }

        @Override
        public void leadershipStopped() {
            machine.leadershipStopped();
        }

        @Override
        public void failed(Throwable cause) {
            machine.failed(cause);
        }
    }
}
