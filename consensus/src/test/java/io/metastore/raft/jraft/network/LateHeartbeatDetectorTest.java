package io.metastore.raft.jraft.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LateHeartbeatDetectorTest {
    private static final long MILLI = 1_000_000;
    private final LateHeartbeatDetector heartbeats = new LateHeartbeatDetector(100, 1000);

    @Test
    void a_heartbeat_is_late_when_a_second_interval_has_passed() {
        assertThat(heartbeats.isLate(2, 0)).as("the first one").isFalse();

        heartbeats.answered(2, 0);
        assertThat(heartbeats.isLate(2, 200 * MILLI)).isFalse();

        heartbeats.answered(2, 200 * MILLI);
        assertThat(heartbeats.isLate(3, 900 * MILLI)).as("another member").isFalse();
        assertThat(heartbeats.isLate(2, 401 * MILLI)).isTrue();
    }

    @Test
    void a_heartbeat_after_an_unanswered_one_or_a_lost_leadership_is_not_late() {
        heartbeats.answered(2, 0);
        assertThat(heartbeats.isLate(2, 100 * MILLI)).isFalse();
        assertThat(heartbeats.isLate(2, 900 * MILLI)).as("the last one has no answer").isFalse();

        heartbeats.answered(2, 900 * MILLI);
        assertThat(heartbeats.isLate(2, 2000 * MILLI)).as("the next leadership").isFalse();
    }
}
