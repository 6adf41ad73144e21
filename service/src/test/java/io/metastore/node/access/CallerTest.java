package io.metastore.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.api.admin.TopRequest;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.auth.AuthStore;
import io.metastore.auth.PermissionCheck;
import io.metastore.command.Author;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.rocksdb.RocksDbEngine;
import io.metastore.lease.LeaseStore;
import io.metastore.log.AuditLog;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.traffic.Traffic;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member on which authentication is on, and alice, who may become root. */
class CallerTest {
    private static final RangeRequest REQUEST = RangeRequest.getDefaultInstance();

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final AuthStore users = member.stores.auth();
    private final Deque<Runnable> behind = new ArrayDeque<>();
    private final Caller alice =
            new Caller(
                    new Principal(Author.newBuilder().setUser("alice").build()),
                    new Origin("", "test"),
                    Runnable::run,
                    new Caller.Rules(users::state, (lease, from) -> null, executor -> catchUp()),
                    new AuditTrail(AuditLog.OFF, () -> 0));

    /** Applies what this member is behind. */
    private CompletionStage<Void> catchUp() {
        while (!behind.isEmpty()) {
            behind.removeFirst().run();
        }
        return CompletableFuture.completedFuture(null);
    }

    @BeforeEach
    void enable() {
        member.lead(1);
        for (String name : new String[] {"root", "alice"}) {
            Command.Builder user = Command.newBuilder();
            user.getAuthUserAddBuilder().setName(name);
            change(user);
        }
        grantRoot("root");
        change(Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance()));
    }

    private void change(Command.Builder command) {
        member.carryOut(command.setAuthor(Author.newBuilder().setMember(true)).build());
    }

    private void grantRoot(String user) {
        Command.Builder grant = Command.newBuilder();
        grant.getAuthUserGrantRoleBuilder().setUser(user).setRole("root");
        change(grant);
    }

    private void revokeRoot() {
        Command.Builder revocation = Command.newBuilder();
        revocation.getAuthUserRevokeRoleBuilder().setName("alice").setRole("root");
        change(revocation);
    }

    private static CompletionStage<String> done() {
        return CompletableFuture.completedFuture("done");
    }

    @Test
    void a_read_that_waits_in_vain_counts_as_traffic() {
        var rules = new Caller.Rules(users::state, (lease, from) -> null, executor -> catchUp());
        var caller =
                new Caller(alice.principal(), alice.origin(), Runnable::run, rules, AuditTrail.OFF);
        var measurement = rules.traffic().begin(TopRequest.getDefaultInstance()).orElseThrow();

        assertThat(caller.waiting(REQUEST, done())).isCompleted();
        assertThat(
                        caller.waiting(
                                REQUEST,
                                CompletableFuture.failedFuture(new IllegalStateException())))
                .isCompletedExceptionally();

        assertThat(measurement.result(1).getTotal().getRequests()).isEqualTo(1);
    }

    @Test
    void a_member_that_is_behind_catches_up_before_it_refuses() {
        behind.add(() -> grantRoot("alice"));
        assertThat(alice.permitted(REQUEST, PermissionCheck::root, CallerTest::done))
                .isCompletedWithValue("done");

        revokeRoot();
        assertThat(alice.permitted(REQUEST, PermissionCheck::root, CallerTest::done))
                .isCompletedExceptionally();
    }

    @Test
    void the_deleted_keys_of_a_lease_are_passed_by_a_worker(@TempDir Path directory) {
        try (Engine engine = RocksDbEngine.open(directory, 0, row -> row)) {
            var leases = new LeaseStore(engine);
            try (WriteBatch batch = engine.begin()) {
                leases.write(batch).grant(7, 60);
                leases.write(batch).grant(8, 60);
                for (int key = 0; key < 1000; key++) {
                    leases.write(batch).detach(7, ("a" + key).getBytes(UTF_8));
                    leases.write(batch).detach(8, ("a" + key).getBytes(UTF_8));
                }
                leases.write(batch).attach(8, "forbidden".getBytes(UTF_8));
                batch.commit();
            }
            Deque<Runnable> work = new ArrayDeque<>();
            var lookup = LeaseLookup.of(engine, work::add);
            var rules =
                    new Caller.Rules(
                            MemberGate.OPEN,
                            users::state,
                            lookup,
                            loop -> catchUp(),
                            new Traffic(),
                            RateLimiter.NONE);
            var caller =
                    new Caller(
                            alice.principal(),
                            alice.origin(),
                            Runnable::run,
                            rules,
                            AuditTrail.OFF);

            var empty = caller.permitted(REQUEST, check -> check.writeLease(7), CallerTest::done);
            var other = caller.permitted(REQUEST, check -> check.writeLease(8), CallerTest::done);
            assertThat(work).hasSize(2);
            work.forEach(Runnable::run);

            assertThat(empty).isCompletedWithValue("done");
            assertThat(other).isCompletedExceptionally();
        }
    }

    @Test
    void a_response_is_held_back_if_the_permission_was_revoked_meanwhile() {
        grantRoot("alice");
        CompletionStage<String> read =
                alice.reading(
                        REQUEST,
                        PermissionCheck::root,
                        () -> {
                            revokeRoot();
                            return done();
                        });

        assertThat(read.toCompletableFuture())
                .isCompletedExceptionally()
                .failsWithin(java.time.Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining(EtcdError.PERMISSION_DENIED.message());
        assertThatThrownBy(
                        alice.reading(REQUEST, PermissionCheck::root, CallerTest::done)
                                        .toCompletableFuture()
                                ::join)
                .hasMessageContaining(EtcdError.PERMISSION_DENIED.message());
    }

    @Test
    void the_member_itself_may_do_everything() {
        assertThat(
                        Caller.ofMember(Runnable::run)
                                .permitted(REQUEST, PermissionCheck::root, CallerTest::done))
                .isCompletedWithValue("done");
    }
}
