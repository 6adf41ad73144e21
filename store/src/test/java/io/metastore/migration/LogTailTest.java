package io.metastore.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.etcdwal.format.WalEntry;
import io.metastore.etcdwal.format.WalSnapshot;
import io.metastore.etcdwal.format.WalState;
import io.metastore.jdk.ProgressListener;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogTailTest {
    private final List<String> told = new ArrayList<>();
    private final LogTail tail =
            new LogTail(
                    10,
                    entry -> told.add(entry.getIndex() + "/" + entry.getTerm()),
                    ProgressListener.NONE);

    private void entries(long term, long first, long last) {
        for (long index = first; index <= last; index++) {
            tail.entry(WalEntry.newBuilder().setIndex(index).setTerm(term).build());
        }
    }

    private void commit(long index) {
        tail.state(WalState.newBuilder().setCommit(index).build());
    }

    private void snapshot(long term, long index) {
        tail.snapshot(WalSnapshot.newBuilder().setIndex(index).setTerm(term).build());
    }

    @Test
    void an_entry_counts_once_it_is_committed_or_the_log_ends() {
        entries(1, 8, 12);
        assertThat(told).isEmpty();
        commit(11);
        assertThat(told).containsExactly("11/1");
        tail.end();
        assertThat(told).containsExactly("11/1", "12/1");
        assertThat(tail.index()).isEqualTo(12);
        assertThat(tail.term()).isEqualTo(1);
    }

    @Test
    void an_entry_of_a_leader_that_lost_is_replaced() {
        entries(1, 11, 14);
        entries(2, 12, 13);
        commit(13);
        tail.end();
        assertThat(told).containsExactly("11/1", "12/2", "13/2");
    }

    @Test
    void a_gap_is_refused() {
        assertThatThrownBy(() -> entries(1, 12, 12))
                .isInstanceOf(MigrationException.class)
                .hasMessageContaining("entry 12, but entry 11 is missing");
    }

    @Test
    void an_entry_that_the_database_has_replaces_later_ones_too() {
        entries(1, 9, 12);
        entries(2, 9, 10);
        commit(10);
        tail.end();
        assertThat(told).isEmpty();
    }

    @Test
    void a_snapshot_of_another_leader_replaces_the_entries_after_it() {
        entries(1, 8, 13);
        snapshot(2, 10);
        commit(10);
        tail.end();
        assertThat(told).isEmpty();
    }

    @Test
    void a_snapshot_that_was_not_installed_shows_which_entries_are_discarded() {
        entries(1, 8, 14);
        snapshot(2, 12);
        tail.end();
        assertThat(told).containsExactly("11/1");
    }

    @Test
    void the_snapshots_of_the_member_itself_replace_nothing() {
        entries(1, 8, 9);
        entries(2, 10, 13);
        snapshot(1, 9);
        snapshot(2, 10);
        snapshot(2, 12);
        tail.end();
        assertThat(told).containsExactly("11/2", "12/2", "13/2");
    }
}
