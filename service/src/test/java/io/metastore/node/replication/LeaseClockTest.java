package io.metastore.node.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LeaseClockTest {
    private long nowNanos;
    private final LeaseClock clock = new LeaseClock(() -> nowNanos, 1_000, 500);

    @Test
    void a_leader_continues_from_where_the_log_had_brought_it() {
        pass(60_000);
        clock.leadershipStarted(1, 1_000);
        assertThat(clock.nowMillis()).as("time without a leader does not count").isEqualTo(1_000);

        pass(500);
        clock.applied(1_200);

        assertThat(clock.nowMillis()).as("its own clock is ahead of the log").isEqualTo(1_500);
    }

    @Test
    void a_follower_estimates_from_the_last_entry() {
        clock.applied(5_000);
        pass(250);
        assertThat(clock.nowMillis()).isEqualTo(5_250);

        clock.applied(5_100);
        assertThat(clock.nowMillis()).isEqualTo(5_100);
    }

    private void pass(long millis) {
        nowNanos += millis * 1_000_000;
    }

    @Test
    void it_stands_while_nothing_is_committed_and_goes_on_without_a_jump() {
        clock.leadershipStarted(1, 1_000);
        clock.stamp();
        pass(500);
        assertThat(clock.standingMillis()).isEmpty();
        pass(15_000);
        assertThat(clock.stamp()).isEqualTo(1_500);
        clock.settled(false);
        assertThat(clock.standingMillis()).as("a refusal is no commit").hasValue(1_501);

        clock.settled(true);
        pass(2_000);
        assertThat(clock.nowMillis()).isEqualTo(3_500);
    }

    @Test
    void it_runs_while_entries_always_wait_and_some_are_committed() {
        clock.leadershipStarted(1, 0);
        clock.stamp();
        for (int entry = 0; entry < 10; entry++) {
            clock.stamp();
            pass(400);
            clock.settled(true);
        }

        assertThat(clock.nowMillis()).isEqualTo(4_000);
    }

    @Test
    void it_is_not_behind_its_stamps_when_a_transfer_has_failed() {
        clock.leadershipStarted(1, 1_000);
        pass(900);
        clock.stamp();
        clock.leadershipStopped(1_000);
        clock.leadershipStarted(1, 1_000);
        assertThat(clock.nowMillis()).isEqualTo(1_900);

        clock.leadershipStopped(1_000);
        clock.leadershipStarted(3, 1_000);
        assertThat(clock.nowMillis()).as("that entry is lost").isEqualTo(1_000);
    }

    @Test
    void it_also_stands_while_the_log_refuses_each_entry() {
        clock.leadershipStarted(1, 0);
        for (int attempt = 0; attempt < 50; attempt++) {
            clock.stamp();
            clock.settled(false);
            pass(100);
        }

        assertThat(clock.nowMillis()).isEqualTo(500);
    }
}
