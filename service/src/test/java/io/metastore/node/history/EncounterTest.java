package io.metastore.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.api.admin.HistoryInfo.Cause;
import io.metastore.node.history.Encounter.Verdict;
import io.metastore.peer.Standing;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EncounterTest {
    private static final HistoryInfo FIRST = history(1, 1, Cause.FOUNDED);
    private static final HistoryInfo FORCED = history(2, 1, Cause.FORCED);
    private static final HistoryInfo RESTORED = history(3, 3, Cause.RESTORED);
    private static final HistoryInfo EMPTY = history(4, 4, Cause.FOUNDED);

    /** A higher ID is a later history. */
    private static HistoryInfo history(long id, long root, Cause cause) {
        return HistoryInfo.newBuilder()
                .setId(id)
                .setRootId(root)
                .setCause(cause)
                .setUnixSeconds(id)
                .build();
    }

    /** Each member has a branch of its own. IDs with the same last digit have the same address. */
    private static Standing.Builder member(long id, HistoryInfo history, long... listed) {
        var member = Standing.newBuilder().setMemberId(id);
        member.getLineageBuilder()
                .setHistory(history)
                .setCommittedTerm(5)
                .setCommittedIndex(50)
                .addTermsBuilder()
                .setTerm(5)
                .setId(id);
        for (long other : listed) {
            member.getClusterBuilder()
                    .addMembersBuilder()
                    .setID(other)
                    .addPeerURLs("http://p" + other % 10)
                    .addClientURLs("http://c" + other % 10);
        }
        return member;
    }

    /** Returns what the loser sees. */
    private static Encounter wins(Standing.Builder winner, Standing.Builder loser) {
        assertThat(new Encounter(winner.build(), loser.build()).verdict())
                .isEqualTo(Verdict.DIFFERENT);
        var lost = new Encounter(loser.build(), winner.build());
        assertThat(lost.verdict()).isEqualTo(Verdict.SUPERSEDED);
        return lost;
    }

    @Test
    void only_a_branch_is_repaired_without_a_person() {
        var alone = member(3, FIRST, 1, 2, 3);
        assertThat(wins(member(1, FIRST, 1, 2, 3).setHasMajority(true), alone).isRepairable())
                .isTrue();
        Encounter withEmpty = wins(member(1, EMPTY, 1, 2, 3).setHasMajority(true), alone);
        assertThat(withEmpty.isRepairable()).isFalse();
        assertThat(withEmpty.mustStayStopped()).isFalse();
    }

    @Test
    void nobody_stops_without_a_majority_or_for_another_cluster() {
        Standing own = member(1, FIRST, 1, 2, 3).build();
        var other = member(2, RESTORED, 1, 2, 3);
        assertThat(new Encounter(own, other.build()).verdict()).isEqualTo(Verdict.DIFFERENT);
        var stranger = member(12, RESTORED, 12).setHasMajority(true);
        stranger.getClusterBuilder().setClusterId(9);
        assertThat(new Encounter(own, stranger.build()).verdict()).isEqualTo(Verdict.AGREED);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 9})
    void a_member_that_was_restored_alone_stops_those_that_return_but_none_that_have_served(
            long clusterId) {
        var alone = member(1, RESTORED, 1).setHasMajority(true);
        alone.getClusterBuilder().setClusterId(clusterId);
        var former = member(2, FIRST, 1, 2, 3).setHasMajority(true);
        wins(alone, former.setServingSince(RESTORED.getUnixSeconds() + 1));
        wins(former.setServingSince(RESTORED.getUnixSeconds() - 1), alone);
    }

    @Test
    void members_that_found_a_cluster_instead_of_joining_one_stop() {
        var mistaken = member(2, EMPTY, 1, 2, 3).setHasMajority(true);
        mistaken.getClusterBuilder().setClusterId(9);
        wins(member(1, FIRST, 1).setHasMajority(true), mistaken);
    }

    @Test
    void the_last_choice_of_a_person_wins() {
        var survivor = member(1, FORCED, 1).setHasMajority(true).setRemovedOther(true);
        assertThat(wins(survivor, member(2, FIRST, 1, 2, 3).setHasMajority(true)).mustStayStopped())
                .isTrue();
        wins(survivor, member(2, EMPTY, 1, 2, 3).setHasMajority(true));
        wins(member(2, RESTORED, 1, 2, 3).setHasMajority(true), survivor);
    }

    @Test
    void a_first_member_with_an_empty_disk_stops_nobody() {
        var emptied = member(1, EMPTY, 1).setHasMajority(true);
        wins(member(2, FIRST, 1, 2, 3), emptied);
        wins(member(2, FIRST, 1, 2, 3).setHasMajority(true), emptied);
    }

    @Test
    void an_ordinary_removal_is_left_to_the_leader() {
        var leaving = member(2, FORCED, 1, 2);
        var leader =
                member(1, FORCED, 1)
                        .setLineage(leaving.getLineage())
                        .setHasMajority(true)
                        .setRemovedOther(true);
        assertThat(new Encounter(leaving.build(), leader.build()).verdict())
                .isEqualTo(Verdict.AGREED);
    }

    @Test
    void a_member_without_data_is_not_advised_to_force() {
        var encounter =
                new Encounter(
                        member(2, FIRST, 1, 2).clearLineage().build(),
                        member(1, FORCED, 1).setRemovedOther(true).build());
        assertThat(encounter.explanation("b", List.of("http://p2")))
                .contains("member add")
                .doesNotContain("stop the others");
    }

    @Test
    void the_advice_needs_no_entry_in_the_own_list() {
        Encounter lost =
                wins(member(1, RESTORED, 1, 2, 3).setHasMajority(true), member(13, FIRST, 1, 2));
        assertThat(lost.explanation("c", List.of("http://p3"))).contains("member remove 3 ");
    }

    @Test
    void the_advice_removes_whoever_has_the_address() {
        Encounter lost =
                wins(member(1, FIRST, 1, 2, 13).setHasMajority(true), member(3, FIRST, 1, 2, 3));
        assertThat(lost.explanation("my name", List.of("http://p3")))
                .contains(
                        "\"metastore member remove d --endpoints http://c1,http://c2\"",
                        "member add 'my name' --peer-urls http://p3 ");
    }
}
