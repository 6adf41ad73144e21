package io.metastore.node.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.engine.WriteBatch;
import io.metastore.level.Level;
import io.metastore.node.ReplicaFixture;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class QuotaTest {
    private static final long MEMBER_ID = FakeSpace.MEMBER_ID;
    private static final AlarmMember ALARM =
            AlarmMember.newBuilder().setMemberID(MEMBER_ID).setAlarm(AlarmType.NOSPACE).build();

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final FakeSpace space = new FakeSpace();
    private final Quota quota = space.quota(member);

    @BeforeEach
    void lead() {
        member.lead(1);
        space.limitBytes = 1000;
        space.usedBytes = 700;
        try (WriteBatch batch = member.engine.begin()) {
            member.stores.level().raise(batch, Level.LINEAGES.number());
            batch.commit();
        }
    }

    @Test
    void what_would_reach_the_quota_raises_the_alarm_once() {
        assertThat(admit(299)).isCompleted();

        List<CompletableFuture<?>> refused = List.of(refuse(), refuse());
        assertThat(refused).noneMatch(Future::isDone);
        member.applySent();
        pass(Quota.REVIEW_PAUSE_MILLIS);
        assertThat(refused).allSatisfy(QuotaTest::assertNoSpace);
        assertNoSpace(refuse());

        assertThat(member.sent).hasSize(1);
        assertThat(member.alarms.raised()).isEqualTo(List.of(ALARM));
    }

    @Test
    void what_is_refused_while_nobody_can_raise_the_alarm_is_refused_all_the_same() {
        CompletableFuture<?> refused = refuse();
        member.proposals.stop();

        assertNoSpace(refused);
    }

    @Test
    void space_that_the_engine_has_not_given_back_yet_does_not_count() {
        space.usedBytes = 5000;
        var engine =
                (Engine)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Engine.class},
                                (proxy, method, arguments) ->
                                        method.getName().equals("sizeInUseBytes")
                                                ? space.usedBytes - 4300
                                                : space.usedBytes);
        var size = new StoreSize(engine);
        assertThat(size.getAsLong()).isEqualTo(700);

        space.usedBytes += 200;
        size.applied(StoreSize.LAG_BYTES_MAX);

        assertThat(size.getAsLong()).isEqualTo(900);
    }

    @Test
    void a_member_that_is_behind_catches_up_before_it_judges() {
        CompletableFuture<?> write = quota.admit(300, Runnable::run).toCompletableFuture();
        member.timer.passMillis(100);
        assertThat(write).isNotDone();

        space.usedBytes = 100;
        pass(0);

        assertThat(write).isCompleted();
        assertThat(member.sent).isEmpty();
    }

    @Test
    void a_compaction_that_overtakes_the_alarm_cancels_it() {
        member.carryOut(ReplicaFixture.put("k", 0));
        member.submit(
                Command.newBuilder()
                        .setCompaction(CompactionRequest.newBuilder().setRevision(2))
                        .build());
        CompletableFuture<?> write = refuse();

        member.applySent();
        space.usedBytes = 100;
        pass(Quota.REVIEW_PAUSE_MILLIS);

        assertThat(member.sent).hasSize(3);
        assertThat(member.alarms.raised()).isEmpty();
        assertThat(write).isCompleted();
    }

    @Test
    void a_write_that_a_slow_compaction_outlasts_fails_without_an_alarm() {
        space.compacting = true;
        CompletableFuture<?> write = refuse();

        pass(FakeSpace.TIMEOUT_MILLIS + Quota.REVIEW_PAUSE_MILLIS);

        assertNoSpace(write);
        assertThat(member.sent).isEmpty();
    }

    @Test
    void writes_of_others_that_outrun_the_compactions_raise_the_alarm() {
        space.compacting = true;
        space.usedBytes = 1001;
        quota.enforce();

        space.usedBytes = 2001;
        pass(FakeSpace.TIMEOUT_MILLIS + Quota.REVIEW_PAUSE_MILLIS);
        member.applySent();

        assertThat(member.alarms.raised()).containsExactly(ALARM);
    }

    @Test
    void without_a_quota_everything_fits() {
        space.usedBytes = Long.MAX_VALUE / 2;

        space.limitBytes = -1;
        assertThat(admit(1 << 20)).isCompleted();
    }

    @Test
    void an_alarm_that_is_cleared_too_early_is_raised_by_the_next_write() {
        assertRefusedAndRaised();
        AlarmRequest clear =
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setMemberID(MEMBER_ID)
                        .setAlarm(AlarmType.NOSPACE)
                        .build();
        member.carryOut(Command.newBuilder().setAlarm(clear).build());
        assertThat(member.alarms.raised()).isEmpty();

        assertRefusedAndRaised();
    }

    @Test
    void what_others_wrote_beyond_the_quota_raises_the_alarm_too() {
        space.usedBytes = 1000;
        quota.enforce();
        pass(0);
        assertThat(member.sent).isEmpty();

        space.usedBytes = 1001;
        quota.enforce();
        pass(0);
        quota.enforce();
        pass(0);
        member.applySent();

        assertThat(member.sent).hasSize(1);
        assertThat(member.alarms.raised()).isEqualTo(List.of(ALARM));
    }

    private CompletableFuture<?> refuse() {
        return admit(300);
    }

    private CompletableFuture<?> admit(long costBytes) {
        CompletableFuture<?> write = quota.admit(costBytes, Runnable::run).toCompletableFuture();
        pass(Quota.REVIEW_PAUSE_MILLIS);
        return write;
    }

    /** Lets time pass, in which the member is up to date. */
    private void pass(long millis) {
        for (long left = millis; left >= 0; left--) {
            member.timer.runDue();
            List.copyOf(member.consensus.barriers).forEach(barrier -> barrier.complete(1L));
            member.timer.passMillis(Math.min(1, left));
        }
    }

    private void assertRefusedAndRaised() {
        CompletableFuture<?> refused = refuse();
        member.applySent();
        assertNoSpace(refused);
        assertThat(member.alarms.raised()).isEqualTo(List.of(ALARM));
    }

    private static void assertNoSpace(CompletableFuture<?> refused) {
        assertThatThrownBy(() -> refused.getNow(null))
                .cause()
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        e -> assertThat(e.error()).isEqualTo(EtcdError.NO_SPACE));
    }
}
