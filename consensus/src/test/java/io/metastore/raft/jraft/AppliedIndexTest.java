package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class AppliedIndexTest {
    private final AppliedIndex applied = new AppliedIndex();

    @Test
    void an_applied_index_is_returned_at_once() {
        applied.entriesApplied(7);

        assertThat(reached(7)).isCompletedWithValue(7L);
        assertThat(reached(3)).isCompletedWithValue(3L);
    }

    @Test
    void a_waiting_caller_is_answered_when_the_entry_has_been_applied() {
        CompletableFuture<Long> five = reached(5);

        applied.entriesApplied(4);
        assertThat(five).isNotDone();
        applied.entriesApplied(6);
        assertThat(five).isCompletedWithValue(5L);
    }

    /** The answer to a request that was given up does not keep the next one waiting. */
    @Test
    void a_late_caller_does_not_replace_another() {
        CompletableFuture<Long> six = reached(6);
        CompletableFuture<Long> late = reached(5);

        applied.entriesApplied(6);

        assertThat(six).isCompletedWithValue(6L);
        assertThat(late).isCompletedWithValue(5L);
    }

    @Test
    void a_snapshot_advances_the_index_to_its_last_entry() {
        CompletableFuture<Long> five = reached(5);

        applied.snapshotLoaded(9);

        assertThat(five).isCompletedWithValue(5L);
        assertThat(applied.get()).isEqualTo(9);
    }

    @Test
    void the_last_index_of_a_snapshot_is_not_an_applied_entry() {
        applied.snapshotLoaded(9);
        assertThat(applied.lastEntry()).isZero();

        applied.entriesApplied(10);
        assertThat(applied.lastEntry()).isEqualTo(10);
    }

    @Test
    void a_snapshot_resets_the_last_applied_entry() {
        applied.entriesApplied(7);

        applied.snapshotLoaded(9);

        assertThat(applied.lastEntry()).isZero();
    }

    private CompletableFuture<Long> reached(long index) {
        return applied.await(index).toCompletableFuture();
    }
}
