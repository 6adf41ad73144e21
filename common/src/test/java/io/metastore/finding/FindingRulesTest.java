package io.metastore.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.ClusterFacts;
import io.metastore.api.admin.MemberFacts;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class FindingRulesTest {
    private final ClusterFacts.Builder facts =
            ClusterFacts.newBuilder()
                    .setLeaderId(1)
                    .setQuotaBytes(1000)
                    .addAllMembers(List.of(member(1), member(2), member(3)));

    private static MemberFacts member(int id) {
        return MemberFacts.newBuilder()
                .setId(id)
                .setName("m" + id)
                .addPeerUrls("https://m" + id + ":2380")
                .setResponds(true)
                .build();
    }

    private void change(int id, Consumer<MemberFacts.Builder> change) {
        change.accept(facts.getMembersBuilder(id - 1));
    }

    private List<Finding> findings() {
        return FindingRules.apply(facts.build());
    }

    private String ranked() {
        return findings().stream()
                .map(
                        finding ->
                                finding.kind()
                                        + (finding.severity() == Severity.CRITICAL ? "!" : ""))
                .collect(Collectors.joining(" "));
    }

    @Test
    void a_dead_member_leaves_none_to_spare_and_comes_with_the_commands_that_replace_it() {
        assertThat(findings()).isEmpty();

        change(3, member -> member.setResponds(false));

        assertThat(ranked()).isEqualTo("MEMBER_DOWN");
        Finding down = findings().getFirst();
        assertThat(down.details()).singleElement().asString().contains("one more member fails");
        assertThat(down.advice().commands())
                .containsExactly(
                        List.of("member", "remove", "3"),
                        List.of("member", "add", "m3", "--peer-urls", "https://m3:2380"));
    }

    @Test
    void a_lost_majority_comes_before_a_full_store_and_advises_no_replacement() {
        facts.setLeaderId(0).setFull(true);
        assertThat(ranked()).isEqualTo("NO_LEADER! FULL!");

        change(2, member -> member.setResponds(false));
        change(3, member -> member.setResponds(false));

        assertThat(ranked()).isEqualTo("NO_MAJORITY! FULL! MEMBER_DOWN");
        assertThat(findings()).allMatch(finding -> finding.advice().commands().isEmpty());
    }

    @Test
    void a_sick_member_is_critical_and_comes_first_only_if_the_majority_needs_it() {
        change(2, member -> member.addTroubles("its disk is slow"));
        assertThat(ranked()).isEqualTo("MEMBER_SICK");
        assertThat(findings().getFirst().details()).contains("m2: its disk is slow.");

        change(3, member -> member.setResponds(false));
        assertThat(ranked()).isEqualTo("MEMBER_SICK! MEMBER_DOWN");
        assertThat(findings()).allMatch(finding -> finding.advice().commands().isEmpty());
    }

    @Test
    void full_disks_are_critical_when_no_majority_has_room() {
        change(
                1,
                member ->
                        member.setShortOfSpace(true)
                                .setOnlyLacksSpace(true)
                                .addTroubles("its disk is almost full"));
        assertThat(ranked()).isEqualTo("DISK_SHORT");

        change(2, member -> member.setShortOfSpace(true));
        assertThat(ranked()).isEqualTo("DISK_SHORT!");
        assertThat(Voters.of(facts.build()).cannotWrite()).isTrue();

        change(2, member -> member.addTroubles("its disk is slow"));
        assertThat(ranked()).isEqualTo("MEMBER_SICK! DISK_SHORT!");
    }

    @Test
    void a_member_that_was_never_started_has_not_failed_and_votes_only_in_etcd() {
        facts.addMembersBuilder().setId(4);

        assertThat(ranked()).isEqualTo("MEMBER_NOT_STARTED");
        assertThat(Voters.of(facts.build()).spare()).isEqualTo(1);
        assertThat(Voters.of(facts.setEtcd(true).build()).spare()).isZero();
    }

    @Test
    void an_etcd_that_waits_for_a_new_member_needs_it_started_empty_and_cannot_remove_it() {
        facts.setEtcd(true).setLeaderId(0).clearMembers().addMembers(member(1));
        facts.addMembersBuilder().setId(2);

        assertThat(ranked()).isEqualTo("NO_MAJORITY! MEMBER_NOT_STARTED");
        assertThat(findings().getFirst().advice().text())
                .contains("Start it with an empty data directory");
        assertThat(findings()).allMatch(finding -> finding.advice().commands().isEmpty());
    }

    @Test
    void a_store_is_almost_full_or_full_but_not_both() {
        facts.setUsedBytes(799);
        assertThat(ranked()).isEmpty();
        facts.setUsedBytes(800);
        assertThat(ranked()).isEqualTo("ALMOST_FULL");
        facts.setFull(true);
        assertThat(ranked()).isEqualTo("FULL!");
        facts.setFull(false).setQuotaBytes(-1);
        assertThat(ranked()).isEmpty();
    }

    @Test
    void only_a_member_that_the_alarm_names_is_replaced_by_printed_commands() {
        facts.setCorrupt(true);
        assertThat(ranked()).isEqualTo("CORRUPT!");
        assertThat(findings().getFirst().advice().commands()).isEmpty();

        change(2, member -> member.setCorrupt(true));
        assertThat(findings().getFirst().advice().commands())
                .startsWith(List.of("member", "remove", "2"));
    }

    @Test
    void a_standby_must_follow_closely() {
        facts.getStandbyBuilder().setFollowing(true).setLagMillis(9999);
        assertThat(ranked()).isEmpty();
        facts.getStandbyBuilder().setLagMillis(10_000);
        assertThat(ranked()).isEqualTo("STANDBY_STALE");
        facts.getStandbyBuilder().setLagMillis(0).setObstacle("revision 7 is compacted");
        assertThat(ranked()).isEqualTo("STANDBY_STALE!");
    }

    @Test
    void a_standby_is_up_to_date_only_with_all_its_tenants() {
        facts.getStandbyBuilder().setFollowing(true).setTenantLagMillis(9999);
        assertThat(ranked()).isEmpty();
        facts.getStandbyBuilder().setTenantLagMillis(10_000);
        assertThat(ranked()).isEqualTo("STANDBY_STALE");
        facts.getStandbyBuilder().setTenantLagMillis(0).setMissingTenants(1);
        assertThat(ranked()).isEqualTo("STANDBY_STALE");
        facts.getStandbyBuilder().setMissingTenants(0).setStoppedTenants(1);
        assertThat(ranked()).isEqualTo("STANDBY_STALE!");
    }

    @Test
    void tenants_that_a_failover_has_left_behind_are_critical() {
        facts.getBlockedTenantsBuilder().setCount(1).setFull(1);
        assertThat(ranked()).isEqualTo("TENANTS_BLOCKED");
        facts.getBlockedTenantsBuilder().setCount(2).setLeftBehind(1);
        assertThat(ranked()).isEqualTo("TENANTS_BLOCKED!");
    }

    @Test
    void a_tenant_without_a_leader_is_told_nothing_about_a_majority() {
        facts.clearMembers().setTenant("acme");
        assertThat(ranked()).isEmpty();
        facts.setLeaderId(0);
        assertThat(ranked()).isEqualTo("NO_LEADER!");
    }

    @Test
    void a_tenant_that_cannot_be_written_is_not_healthy() {
        facts.clearMembers().setTenant("acme").setWritesFail(true);
        facts.getStandbyBuilder().setAwaitsData(true);
        assertThat(ranked()).isEqualTo("WRITES_FAIL! AWAITS_DATA!");
    }

    @Test
    void a_finding_keeps_its_onset_while_it_lasts_and_has_none_if_it_was_there_at_first() {
        var onsets = new Onsets();
        facts.setUsedBytes(900);
        onsets.look(findings(), Instant.ofEpochSecond(10));
        change(3, member -> member.setResponds(false));
        onsets.look(findings(), Instant.ofEpochSecond(20));
        onsets.look(findings(), Instant.ofEpochSecond(30));

        facts.addAllOnsets(onsets.known());
        assertThat(findings())
                .extracting(Finding::since)
                .containsExactly(Instant.ofEpochSecond(20), null);

        onsets.look(List.of(), Instant.ofEpochSecond(40));
        onsets.look(findings(), Instant.ofEpochSecond(50));
        facts.clearOnsets().addAllOnsets(onsets.known());
        assertThat(findings()).extracting(Finding::since).containsOnly(Instant.ofEpochSecond(50));
    }
}
