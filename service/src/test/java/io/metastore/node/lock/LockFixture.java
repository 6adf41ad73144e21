package io.metastore.node.lock;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.auth.AuthStore;
import io.metastore.command.Author;
import io.metastore.lease.LeaseRows;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.TestEnvironment;
import io.metastore.node.access.AuditTrail;
import io.metastore.node.access.Authenticator;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Callers;
import io.metastore.node.access.Credentials;
import io.metastore.node.access.Origin;
import io.metastore.node.access.Principal;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.LeaderDiskStatus;
import io.metastore.node.kv.KvLimits;
import io.metastore.node.kv.KvReader;
import io.metastore.node.kv.KvService;
import io.metastore.node.kv.KvWriter;
import io.metastore.node.kv.ResponseBuilder;
import io.metastore.node.lease.LeaseGrants;
import io.metastore.node.lease.LeaseReader;
import io.metastore.node.lease.LeaseService;
import io.metastore.node.lease.WaitingKeepAlives;
import io.metastore.node.limits.Admission;
import io.metastore.node.limits.FakeSpace;
import io.metastore.node.limits.MessageMemory;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.sharing.SharedCache;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The lock services of a member that is the only one. Nothing happens until the test says so. */
final class LockFixture {
    static final long ENOUGH_BYTES = 1L << 40;

    private static final int TIMEOUT_MILLIS = 7_000;
    private static final int WAITERS_MAX = 4;

    final ReplicaFixture member = new ReplicaFixture(1);
    private long freeBytes = ENOUGH_BYTES;
    private final DiskSpace disk = new DiskSpace(() -> freeBytes, 1 << 30, OptionalLong.empty());
    final Waiters waiters = new Waiters(() -> WAITERS_MAX);
    final LockService locks;
    final ElectionService elections;
    private final Deque<Runnable> eventLoop = new ArrayDeque<>();
    final Caller caller = Caller.ofMember(eventLoop::addLast);
    private final LeaseService leases;

    LockFixture() {
        member.consensus.soleVoter = true;
        member.lead(1);
        var memory = new MessageMemory(1 << 20, TIMEOUT_MILLIS, 3_000, member.timer::nanoTime);
        var responses = new ResponseBuilder(memory, Runnable::run);
        var reads = member.reads(TIMEOUT_MILLIS);
        var space = space();
        leases =
                new LeaseService(
                        new LeaseReader(
                                member.engine,
                                member.leases,
                                member.clock,
                                member.headers,
                                Runnable::run),
                        new LeaseGrants(2, () -> 0x77),
                        member.proposals,
                        reads,
                        space,
                        new MessageMemory(1 << 20, 1, 1, () -> 0),
                        () -> 0,
                        new WaitingKeepAlives(CompletableFuture::new, reads),
                        () -> true);
        KvReader reader =
                new KvReader(
                        member.store,
                        responses,
                        new CorruptionGuard(cause -> {}),
                        member.headers,
                        member.stats,
                        new TestEnvironment(member.timer).environment().timer(),
                        new SharedCache(1 << 20).newShare());
        KvService kv =
                new KvService(
                        reader,
                        new KvWriter(member.store, member.proposals, responses, 1 << 20),
                        reads,
                        space,
                        () -> new KvLimits(1 << 20, 128));
        var environment =
                new LockEnvironment(kv, leases, member.watches, waiters, member.timer.scheduler());
        locks = new LockService(environment);
        elections = new ElectionService(environment);
    }

    private Admission space() {
        return FakeSpace.admission(member, disk, new LeaderDiskStatus(member.timer::nanoTime));
    }

    /** A client that has signed in at the present auth revision. */
    Caller user(String name) {
        AuthStore auth = member.stores.auth();
        auth.onChange(member.watches::permissionsChanged);
        Author author =
                Author.newBuilder().setUser(name).setAuthRevision(auth.state().revision()).build();
        var access =
                new Caller.Rules(
                        auth::state,
                        (lease, from) -> LeaseRows.attachedKey(member.engine, lease, from),
                        executor -> CompletableFuture.completedFuture(null));
        Authenticator authenticator =
                (credentials, origin, executor) ->
                        CompletableFuture.completedFuture(new Principal(author));
        return new Callers(access, authenticator, AuditTrail.OFF)
                .authenticate(Credentials.NONE, new Origin("", "test"), caller.executor())
                .toCompletableFuture()
                .join();
    }

    /** Runs the tasks of the event loop, without applying anything. */
    void turn() {
        while (!eventLoop.isEmpty()) {
            eventLoop.removeFirst().run();
        }
    }

    /** Runs and applies everything. */
    void settle() {
        do {
            turn();
            member.applySent();
        } while (!eventLoop.isEmpty());
    }

    void free(long bytes) {
        freeBytes = bytes;
        disk.refresh();
    }

    /** The same after the pause between two attempts to leave a queue. */
    void settleLater() {
        settle();
        member.timer.passMillis(LockQueue.RETRY_MILLIS);
        settle();
    }

    /** Fails the commands that have not been applied. */
    void timeOut() {
        member.sent.remove(member.sent.size() - 1);
        member.timer.passMillis(TIMEOUT_MILLIS + 1);
        member.proposals.tick();
    }

    long lease(long id) {
        settled(leases.grant(LeaseGrantRequest.newBuilder().setID(id).setTTL(100).build(), caller));
        return id;
    }

    void revoke(long id) {
        settled(leases.revoke(LeaseRevokeRequest.newBuilder().setID(id).build(), caller));
    }

    @CanIgnoreReturnValue
    CompletableFuture<LockResponse> lock(String name, long lease) {
        CompletableFuture<LockResponse> response =
                locks.lock(
                        LockRequest.newBuilder().setName(bytes(name)).setLease(lease).build(),
                        caller);
        settle();
        return response;
    }

    <T> T settled(CompletionStage<T> stage) {
        settle();
        return stage.toCompletableFuture().join();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
