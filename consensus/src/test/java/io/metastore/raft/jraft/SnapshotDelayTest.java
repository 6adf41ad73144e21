package io.metastore.raft.jraft;

import static io.metastore.raft.jraft.SnapshotDelay.ABSENCE_NANOS_MAX;
import static io.metastore.raft.jraft.SnapshotDelay.KEPT_BYTES_MIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.raft.ConsensusObserver;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SnapshotDelayTest implements ConsensusObserver {
    private long nanos = Long.MAX_VALUE - 5;
    private long writtenBytes = 7 * KEPT_BYTES_MIN;
    private long freeBytes = Long.MAX_VALUE;
    private long keptBytes;
    private int givenUp;
    private SnapshotDelay delay = keeping(0);

    private SnapshotDelay keeping(long absenceBytes) {
        return new SnapshotDelay(
                absenceBytes, () -> nanos, () -> writtenBytes, () -> freeBytes, this);
    }

    private boolean isDelayed(boolean leads) {
        return delay.isDelayed(leads ? List.of(2L, 3L) : List.of(), 100);
    }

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
        assertThat(isDelayed(true)).isFalse();
    }

    @Test
    void a_snapshot_is_delayed_until_the_member_has_caught_up_however_long_that_takes() {
        delay.began(2, 10);
        nanos += 100 * ABSENCE_NANOS_MAX;
        delay.matched(2, 0, 0);
        assertThat(isDelayed(true)).isTrue();
        delay.ended(2);
        for (int index = 1; index < 5; index++) {
            nanos += ABSENCE_NANOS_MAX - 1;
            assertThat(isDelayed(true)).isTrue();
            delay.matched(2, index, 5);
        }
        delay.matched(3, 5, 5);
        assertThat(isDelayed(true)).isTrue();

        delay.matched(2, 5, 5);

        assertThat(isDelayed(true)).isFalse();
        assertThat(givenUp).isZero();
    }

    @Test
    void a_member_that_makes_no_progress_is_given_up() {
        delay.began(2, 10);
        delay.ended(2);
        delay.matched(2, 1, 5);
        nanos += ABSENCE_NANOS_MAX - 1;
        delay.matched(2, 1, 5);
        assertThat(isDelayed(true)).isTrue();
        nanos++;
        assertThat(isDelayed(true)).isFalse();
        assertThat(givenUp).isOne();
    }

    @Test
    void the_log_grows_by_the_size_of_the_snapshot_or_by_the_minimum() {
        for (long snapshotBytes : new long[] {10, 3 * KEPT_BYTES_MIN}) {
            long bound = Math.max(snapshotBytes, KEPT_BYTES_MIN);
            delay.began(2, snapshotBytes);
            assertThat(isDelayed(true)).isTrue();
            writtenBytes += bound;
            assertThat(isDelayed(true)).isTrue();
            assertThat(keptBytes).isEqualTo(bound);
            writtenBytes++;
            assertThat(isDelayed(true)).isFalse();
            assertThat(keptBytes).isZero();
        }
        assertThat(givenUp).isEqualTo(2);
    }

    @Test
    void the_log_does_not_fill_the_disk() {
        delay.began(2, 10);
        assertThat(isDelayed(true)).isTrue();
        writtenBytes += 1000;
        freeBytes = 4000;
        assertThat(isDelayed(true)).isTrue();
        assertThat(delay.hasRunOutOfRoom()).isFalse();
        freeBytes--;
        assertThat(isDelayed(true)).isFalse();
        assertThat(delay.hasRunOutOfRoom()).isTrue();
    }

    /** Member 2 is away, and the next snapshot would truncate what it needs. */
    private void leave() {
        delay = keeping(1000);
        delay.matched(2, 50, 50);
        delay.matched(3, 100, 100);
        assertThat(isDelayed(true)).isFalse();
        assertThat(isDelayed(true)).isTrue();
    }

    @Test
    void the_log_is_kept_for_a_member_that_is_away_for_five_minutes() {
        leave();
        nanos += TimeUnit.MINUTES.toNanos(6);
        writtenBytes += 1000;
        delay.matched(2, 99, 5000);
        assertThat(isDelayed(true)).isTrue();

        delay.matched(2, 100, 5000);

        assertThat(isDelayed(true)).isFalse();
        assertThat(givenUp).isZero();
    }

    @Test
    void a_member_that_stays_away_is_given_up_once_and_counts_again_when_it_is_back() {
        leave();
        writtenBytes += 1001;
        assertThat(isDelayed(true)).isFalse();
        assertThat(isDelayed(true)).isFalse();
        assertThat(givenUp).isOne();

        delay.matched(2, 100, 100);
        delay.taken(200);
        delay.matched(3, 200, 200);
        assertThat(isDelayed(true)).isTrue();

        nanos += ABSENCE_NANOS_MAX;
        assertThat(isDelayed(true)).isFalse();
    }

    @Test
    void a_new_leader_keeps_the_log_for_a_member_that_it_has_not_heard_of_until_that_is_removed() {
        delay = keeping(1000);
        delay.taken(100);
        delay.matched(3, 100, 100);

        assertThat(isDelayed(true)).isTrue();
        assertThat(delay.isDelayed(List.of(3L), 100)).isFalse();
    }

    @Test
    void a_transfer_is_not_charged_for_the_log_that_was_kept_before_it() {
        delay = keeping(8 * KEPT_BYTES_MIN);
        delay.taken(100);
        assertThat(isDelayed(true)).isTrue();
        writtenBytes += 2 * KEPT_BYTES_MIN;
        delay.began(2, 10);
        assertThat(isDelayed(true)).isTrue();
        assertThat(givenUp).isZero();
    }

    @Test
    void only_a_leader_keeps_its_log() {
        delay.began(2, 10);
        assertThat(isDelayed(false)).isFalse();
        assertThat(givenUp).isZero();
    }
}
