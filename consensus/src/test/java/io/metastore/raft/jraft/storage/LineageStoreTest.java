package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.api.admin.HistoryInfo.Cause;
import io.metastore.peer.DataFigures;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.EntryId;
import io.metastore.raft.Lineage;
import io.metastore.raft.Lineage.Presence;
import io.metastore.raft.OtherLineageException;
import io.metastore.raft.jraft.RestoredLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LineageStoreTest {
    @TempDir Path root;

    private LineageStore open(String name) throws IOException {
        return Lineages.open(Files.createDirectories(root.resolve(name)), false);
    }

    /** The first member wins a term, and all commit its entries up to an index. */
    private static void lead(
            long term, long lastIndex, LineageStore leader, LineageStore... followers)
            throws IOException {
        leader.campaign(term, leader.current().last());
        leader.committed(new EntryId(term, lastIndex));
        for (LineageStore follower : followers) {
            follower.follow(term, leader.current());
            follower.committed(new EntryId(term, lastIndex));
        }
    }

    /** Each term has one entry, whose index is the term. */
    private static void passManyTerms(LineageStore a, int first) throws IOException {
        var many = a.current().record().toBuilder();
        int last = LineageStore.TERMS_MAX + 10;
        for (int term = first; term <= last; term++) {
            many.addTermsBuilder()
                    .setTerm(term)
                    .setId(term)
                    .setPreviousTerm(term - 1)
                    .setPreviousIndex(term - 1)
                    .setHistory(many.getHistory());
        }
        a.follow(last, new Lineage(many.build()));
        a.committed(new EntryId(last, last));
    }

    private static boolean diverged(LineageStore one, LineageStore other) {
        boolean diverged = one.current().hasDivergedFrom(other.current());
        assertThat(other.current().hasDivergedFrom(one.current())).isEqualTo(diverged);
        return diverged;
    }

    @Test
    void a_member_that_is_behind_or_empty_has_not_diverged() throws IOException {
        LineageStore a = open("a");
        LineageStore b = open("b");
        lead(1, 10, a, b);
        b.endsAt(new EntryId(1, 15));
        lead(2, 20, a);
        assertThat(diverged(a, b)).isFalse();
        assertThat(diverged(a, open("empty"))).isFalse();
        assertThat(a.current().wouldOverwrite(b.current())).isFalse();
    }

    @Test
    void two_foundings_differ_at_equal_terms_and_indexes() throws IOException {
        LineageStore a = open("a");
        LineageStore b = open("b");
        lead(1, 10, a);
        lead(1, 10, b);
        assertThat(a.current().info().getCause()).isEqualTo(Cause.FOUNDED);
        assertThat(diverged(a, b)).isTrue();
    }

    @Test
    void a_disk_that_was_put_back_branches_with_its_next_term() throws IOException {
        LineageStore old = open("old");
        LineageStore ahead = open("ahead");
        lead(1, 10, old, ahead);
        ahead.committed(new EntryId(1, 30));
        assertThat(diverged(old, ahead)).isFalse();
        lead(2, 70, old);
        assertThat(diverged(old, ahead)).isTrue();
        assertThat(old.current().wouldOverwrite(ahead.current())).isTrue();
        long id = ahead.current().idOf(1);
        assertThat(old.current().find(new EntryId(1, 10), id)).isEqualTo(Presence.PRESENT);
        assertThat(old.current().find(new EntryId(1, 11), id)).isEqualTo(Presence.ABSENT);
    }

    @Test
    void a_term_that_is_used_again_counts_before_it_is_committed() throws IOException {
        LineageStore a = open("a");
        LineageStore b = open("b");
        lead(1, 10, a, b);
        lead(2, 20, a);
        b.campaign(2, new EntryId(1, 10));
        assertThat(diverged(a, b)).as("a lost election").isFalse();
        b.endsAt(new EntryId(2, 11));
        assertThat(diverged(a, b)).isTrue();
    }

    @Test
    void upgraded_members_agree_and_differ_from_a_new_cluster() throws IOException {
        LineageStore a = open("a");
        LineageStore b = open("b");
        LineageStore fresh = open("fresh");
        a.endsAt(new EntryId(7, 500));
        b.endsAt(new EntryId(6, 400));
        lead(8, 510, a);
        lead(1, 5, fresh);
        assertThat(a.current().info()).isEqualTo(b.current().info());
        assertThat(diverged(a, b)).isFalse();
        assertThat(diverged(b, fresh)).isTrue();
        fresh.metOlderProgram();
        assertThat(diverged(b, fresh)).as("it may have been a founder").isFalse();
    }

    @Test
    void old_terms_are_forgotten_but_not_the_root() throws IOException {
        LineageStore a = open("a");
        LineageStore away = open("away");
        LineageStore other = open("other");
        lead(1, 1, a, away);
        lead(1, 1, other);
        passManyTerms(a, 2);
        assertThat(a.current().record().getTermsList()).hasSize(LineageStore.TERMS_MAX);
        assertThat(diverged(a, away)).isFalse();
        assertThat(diverged(a, other)).isTrue();
    }

    @Test
    void a_member_that_was_left_behind_starts_only_by_force() throws IOException {
        LineageStore a = open("a");
        lead(1, 10, a);
        a.leftBehind("the reason");
        a.close();
        assertThatThrownBy(() -> open("a"))
                .isInstanceOf(OtherLineageException.class)
                .hasMessage("the reason");
        LineageStore forced = Lineages.open(root.resolve("a"), true);
        lead(3, 12, forced);
        var begun = forced.current().info();
        lead(4, 14, forced);
        forced.close();
        assertThat(begun.getCause()).isEqualTo(Cause.FORCED);
        assertThat(begun.getRootId())
                .isEqualTo(a.current().info().getId())
                .isNotEqualTo(begun.getId());
        assertThat(open("a").current().info()).isEqualTo(begun);
    }

    @Test
    void a_file_that_was_cut_off_is_damage() throws IOException {
        lead(1, 10, open("a"));
        Path file = root.resolve("a/history");
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> open("a")).isInstanceOf(CorruptLogException.class);
        }
    }

    private LineageStore restored(String name, long memberId) throws IOException {
        Path directory = Files.createDirectories(root.resolve(name));
        var info = HistoryInfo.newBuilder().setId(7).setRootId(7).setCause(Cause.RESTORED);
        RestoredLog.beginLineage(directory, info.build(), DataFigures.getDefaultInstance());
        return Lineages.open(directory, memberId, false);
    }

    @Test
    void a_fresh_member_joins_a_restore_unless_it_has_served_in_it() throws IOException {
        LineageStore a = restored("a", 1);
        LineageStore b = restored("b", 2);
        Lineage oldMessage = b.current();
        lead(2, 10, a, b);
        a.learnFrom(b.current());
        a.close();
        Lineage cluster = open("a").current();

        assertThat(restored("late", 3).current().hasDivergedFrom(cluster)).isFalse();
        assertThat(restored("again", 2).current().hasDivergedFrom(cluster)).isTrue();
        assertThat(cluster.hasDivergedFrom(oldMessage)).isFalse();
        assertThat(Lineages.open(root.resolve("b"), 2, false).current().hasDivergedFrom(cluster))
                .as("after a crash")
                .isFalse();
    }

    @Test
    void two_restores_of_one_backup_differ_after_any_number_of_terms() throws IOException {
        LineageStore first = restored("first", 1);
        LineageStore second = restored("second", 2);
        lead(2, 2, first);
        lead(2, 2, second);
        passManyTerms(first, 3);

        assertThat(first.current().info().getRootId()).isEqualTo(7);
        assertThat(diverged(first, second)).isTrue();
    }

    /** The data of a member whose program has shown no lineage. */
    private LineageStore upgraded(long memberId) throws IOException {
        LineageStore store =
                Lineages.open(
                        Files.createDirectories(root.resolve("old" + memberId)), memberId, false);
        store.endsAt(new EntryId(1, 1));
        return store;
    }

    @Test
    void old_data_belongs_to_a_restored_cluster_only_if_that_has_admitted_its_member()
            throws IOException {
        LineageStore a = restored("a", 1);
        lead(2, 10, a);
        var stored = a.current().record().toBuilder().setMetOlderProgram(true).addAdmittedIds(3);
        var cluster = new Lineage(stored.build());

        assertThat(upgraded(3).current().hasOtherRootThan(cluster)).isFalse();
        assertThat(upgraded(4).current().hasOtherRootThan(cluster)).isTrue();
    }

    @Test
    void a_restored_cluster_that_older_programs_have_run_can_be_upgraded() throws IOException {
        LineageStore a = restored("a", 1);
        a.endsAt(new EntryId(4, 100));

        assertThat(upgraded(2).current().hasOtherRootThan(a.current())).isFalse();
    }

    @Test
    void a_new_member_keeps_the_root_while_it_replays_forgotten_terms() throws IOException {
        LineageStore a = open("a");
        LineageStore added = open("added");
        lead(1, 1, a);
        passManyTerms(a, 2);
        added.follow(a.current().last().term(), a.current());
        added.committed(new EntryId(3, 3));

        assertThat(diverged(a, added)).isFalse();
    }

    @Test
    void a_follower_shows_the_entries_that_it_does_not_know_to_be_committed() throws IOException {
        LineageStore b = open("b");
        lead(1, 100, open("a"), b);
        b.appended(new EntryId(1, 101));

        assertThat(b.withAppended().last()).isEqualTo(new EntryId(1, 101));
    }

    @Test
    void a_candidate_keeps_its_term_when_the_last_leader_calls_late() throws IOException {
        LineageStore old = open("old");
        LineageStore candidate = open("candidate");
        lead(1, 10, old, candidate);
        candidate.campaign(2, new EntryId(1, 10));

        candidate.follow(1, old.current());

        assertThat(candidate.current().term(2)).contains(candidate.own());
    }
}
