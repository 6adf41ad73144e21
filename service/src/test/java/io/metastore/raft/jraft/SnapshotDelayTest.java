package io.metastore.raft.jraft;

import static io.metastore.raft.jraft.SnapshotDelay.ABSENCE_NANOS_MAX;
import static io.metastore.raft.jraft.SnapshotDelay.KEPT_BYTES_MIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.raft.ConsensusObserver;
import org.junit.jupiter.api.Test;

class SnapshotDelayTest implements ConsensusObserver {
    private long nanos = Long.MAX_VALUE - 5;
    private long writtenBytes = 7 * KEPT_BYTES_MIN;
    private long freeBytes = Long.MAX_VALUE;
    private long keptBytes;
    private int givenUp;
    private final SnapshotDelay delay =
            new SnapshotDelay(() -> nanos, () -> writtenBytes, () -> freeBytes, this);

    @Override
    public void logKept(long bytes) {
        keptBytes = bytes;
    }

    @Override
    public void logGivenUp() {
        givenUp++;
    }

    @Test
    void snapshots_are_not_delayed_when_no_member_has_fetched_one() {
        delay.matched(2, 5, 100);
        assertThat(delay.isDelayed(true)).isFalse();
    }

    @Test
    void a_snapshot_is_delayed_until_the_member_has_caught_up_however_long_that_takes() {
        delay.began(2, 10);
        nanos += 100 * ABSENCE_NANOS_MAX;
        delay.matched(2, 0, 0);
        assertThat(delay.isDelayed(true)).isTrue();
        delay.ended(2);
        for (int index = 1; index < 5; index++) {
            nanos += ABSENCE_NANOS_MAX - 1;
            assertThat(delay.isDelayed(true)).isTrue();
            delay.matched(2, index, 5);
        }
        delay.matched(3, 5, 5);
        assertThat(delay.isDelayed(true)).isTrue();

        delay.matched(2, 5, 5);

        assertThat(delay.isDelayed(true)).isFalse();
        assertThat(givenUp).isZero();
    }

    @Test
    void a_member_that_makes_no_progress_is_given_up() {
        delay.began(2, 10);
        delay.ended(2);
        delay.matched(2, 1, 5);
        nanos += ABSENCE_NANOS_MAX - 1;
        delay.matched(2, 1, 5);
        assertThat(delay.isDelayed(true)).isTrue();
        nanos++;
        assertThat(delay.isDelayed(true)).isFalse();
        assertThat(givenUp).isOne();
    }

    @Test
    void the_log_grows_by_the_size_of_the_snapshot_or_by_the_minimum() {
        for (long snapshotBytes : new long[] {10, 3 * KEPT_BYTES_MIN}) {
            long bound = Math.max(snapshotBytes, KEPT_BYTES_MIN);
            delay.began(2, snapshotBytes);
            assertThat(delay.isDelayed(true)).isTrue();
            writtenBytes += bound;
            assertThat(delay.isDelayed(true)).isTrue();
            assertThat(keptBytes).isEqualTo(bound);
            writtenBytes++;
            assertThat(delay.isDelayed(true)).isFalse();
            assertThat(keptBytes).isZero();
        }
        assertThat(givenUp).isEqualTo(2);
    }

    @Test
    void the_log_does_not_fill_the_disk() {
        delay.began(2, 10);
        assertThat(delay.isDelayed(true)).isTrue();
        writtenBytes += 1000;
        freeBytes = 4000;
        assertThat(delay.isDelayed(true)).isTrue();
        freeBytes--;
        assertThat(delay.isDelayed(true)).isFalse();
    }

    @Test
    void only_a_leader_keeps_its_log() {
        delay.began(2, 10);
        assertThat(delay.isDelayed(false)).isFalse();
        assertThat(givenUp).isZero();
    }
}
