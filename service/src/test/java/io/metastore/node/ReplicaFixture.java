package io.metastore.node;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.alarm.AlarmStore;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.apply.Applier;
import io.metastore.apply.Appliers;
import io.metastore.apply.Entry;
import io.metastore.apply.EntryResult;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.SnapshotFormats;
import io.metastore.engine.StateStorage;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.lease.LeaseStore;
import io.metastore.level.CommandFields;
import io.metastore.member.Identity;
import io.metastore.member.MemberStore;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.ReadTxn;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.node.replication.Headers;
import io.metastore.node.replication.Leadership;
import io.metastore.node.replication.LeaseClock;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.replication.ProposalLimits;
import io.metastore.node.replication.Proposals;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.runtime.NodeStats;
import io.metastore.node.state.ApplyMeter;
import io.metastore.node.state.EntryApplier;
import io.metastore.node.state.Replica;
import io.metastore.node.state.RoleTracker;
import io.metastore.node.state.SnapshotSaver;
import io.metastore.node.state.StateSnapshots;
import io.metastore.node.state.Stores;
import io.metastore.sharing.Budget;
import io.metastore.watch.WatchEnvironment;
import io.metastore.watch.WatchHub;
import io.metastore.watch.WatchLimits;
import io.metastore.watch.WatchTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** One member without threads and without a library: what it proposes is applied on demand. */
public final class ReplicaFixture {
    public static final long SNAPSHOT_ENTRIES = 3;

    public final ManualTimer timer = new ManualTimer();
    public final Engine engine = new MemoryEngine();
    public final StateStorage storage =
            new StateStorage(
                    engine,
                    SnapshotFileFormat.writer(engine),
                    true,
                    new SnapshotFormats(List.of(new SnapshotFileFormat())));
    public final Stores stores = Stores.of(storage);
    public final MvccStore store = stores.keys();
    public final LeaseStore leases = stores.leases();
    public final MemberStore members = stores.members();
    public final AlarmStore alarms = stores.alarms();
    public final FakeConsensus consensus = new FakeConsensus();
    public final TestEnvironment environment = new TestEnvironment(timer);
    public final Leadership leadership = new Leadership(timer::nanoTime, 1_000);
    public final LeaseClock clock = new LeaseClock(timer::nanoTime, 0, 500);
    public final NodeStats stats = new NodeStats(timer::nanoTime);
    public final List<byte[]> sent = new ArrayList<>();
    public final List<String> told = new ArrayList<>();
    public final Proposals proposals;
    public final Headers headers;
    public final WatchHub watches;
    public final Replica replica;
    private int appliedEntries;

    public ReplicaFixture(long proposerId) {
        proposals =
                new Proposals(
                        proposerId,
                        ProposalLimits.of(1 << 20, 7_000, 64 << 20, 32_768, 16 << 20),
                        leadership,
                        entry -> {
                            Entry.stamp(entry, clock.nowMillis());
                            sent.add(entry);
                            return new CompletableFuture<>();
                        },
                        command -> CommandFields.KNOWN.encode(command, stores.level().current()),
                        timer::nanoTime);
        Identity identity = new Identity(9, 1, "one", List.of(), List.of());
        headers =
                new Headers(
                        identity.clusterId(),
                        identity.memberId(),
                        leadership,
                        store::revision,
                        () -> 0);
        watches =
                new WatchHub(
                        new WatchEnvironment(
                                stores.history(new CorruptionGuard(cause -> {}), Runnable::run),
                                headers,
                                AmpleMemory.pages(Runnable::run),
                                new SplittableRandom(1),
                                new Budget(() -> Long.MAX_VALUE),
                                WatchTime.FREE,
                                AmpleMemory.watchers()),
                        WatchLimits.defaults(),
                        store.revision());
        Applier applier = Appliers.ofOneTenant(stores.state(), headers, watches::isPrevKvWanted);
        replica =
                new Replica(
                        stores,
                        new EntryApplier(
                                engine,
                                applier,
                                proposals,
                                (index, result, times) -> result.parts().forEach(this::committed),
                                new ApplyMeter(
                                        stats, environment.environment(), () -> Long.MAX_VALUE)),
                        new StateSnapshots(
                                stores,
                                new SnapshotSaver(storage.writer(), environment.environment()),
                                SNAPSHOT_ENTRIES,
                                () -> true,
                                consensus,
                                stats,
                                environment.environment()),
                        new RoleTracker(leadership, clock, leases::clockMillis),
                        new Told(),
                        Runnable::run,
                        0);
    }

    private void committed(EntryResult.Part part) {
        EntryApplier.publish(stores, watches, part);
        if (part.compacted()) {
            told.add("compacted");
        }
    }

    /** Makes this member the leader of a term, the way the library tells it. */
    public void lead(long term) {
        replica.leaderChanged(1, term);
        replica.leadershipStarted(term);
    }

    @CanIgnoreReturnValue
    public CompletableFuture<Message> submit(Command command) {
        return proposals.submit(command, Runnable::run).toCompletableFuture();
    }

    /** Applies everything that was proposed and has not been applied. */
    public void applySent() {
        while (appliedEntries < sent.size()) {
            replica.apply(engine.appliedIndex() + 1, 1, sent.get(appliedEntries++));
        }
        replica.applyBatchEnded();
    }

    /** Proposes and applies. */
    @CanIgnoreReturnValue
    public Message carryOut(Command command) {
        CompletableFuture<Message> answer = submit(command);
        applySent();
        return answer.join();
    }

    public boolean isThere(String key) {
        try (ReadTxn txn = store.read()) {
            return txn.metadata(ByteString.copyFromUtf8(key)) != null;
        }
    }

    public LinearizableReads reads(long timeoutMillis) {
        return new LinearizableReads(
                consensus, leadership, timer.scheduler(), stats, timeoutMillis, () -> 100);
    }

    public static Command put(String key, long lease) {
        return Command.newBuilder()
                .setPut(
                        PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setLease(lease))
                .build();
    }

    public static Command grant(long id, long ttlSeconds) {
        return Command.newBuilder()
                .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds))
                .build();
    }

    private final class Told implements Replica.Listener {
        @Override
        public void applied(int entryBytes) {}

        @Override
        public void leadershipStarted() {
            told.add("leadership started");
        }

        @Override
        public void stateReplaced() {
            stores.state().reload();
            watches.reset(store.revision());
            told.add("state replaced");
        }

        @Override
        public void membersChanged() {
            told.add("members changed");
        }

        @Override
        public void failed(Throwable cause) {
            told.add("failed");
        }
    }
}
