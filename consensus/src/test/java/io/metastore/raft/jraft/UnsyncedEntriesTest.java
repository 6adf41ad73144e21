package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class UnsyncedEntriesTest {
    private long synced;

    @Test
    void bytes_warn_before_they_run_out_and_return_with_the_sync() {
        var unsynced = new UnsyncedEntries(4000, () -> synced);
        synced = 1;
        for (int index = 1; index <= 4; index++) {
            assertThat(unsynced.isNearlyFull()).isFalse();
            unsynced.applied(index, 1000 - UnsyncedEntries.OVERHEAD_BYTES);
        }
        assertThat(unsynced.isNearlyFull()).isTrue();
        assertThat(unsynced.isFull()).isFalse();
        unsynced.applied(5, 1000);
        assertThat(unsynced.isFull()).isTrue();

        synced = 5;
        assertThat(unsynced.bytes()).isZero();
    }

    @Test
    void small_entries_fill_it_before_the_queue_of_the_library() {
        var unsynced = new UnsyncedEntries(Long.MAX_VALUE, () -> 0);
        int index = 0;
        while (!unsynced.isFull()) {
            unsynced.applied(++index, 1);
        }

        assertThat(index)
                .isLessThan(JRaftOptions.QUEUE_ENTRIES - JRaftConsensus.PROPOSALS_IN_FLIGHT_MAX);
    }
}
