package io.metastore.node.maintenance;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.metastore.api.admin.BackupReport;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.member.Identity;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.access.Caller;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.membership.Placement;
import io.metastore.peer.ReceivedReport;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Member 1 is asked, 2 has reports too, and 3 is down or has an old program. */
final class BackupReportsTest {
    private static final Caller ROOT = Caller.ofMember(Runnable::run);

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final BackupReports first = reports(1);
    private final BackupReports second = reports(2);
    private Duration now = Duration.ZERO;

    BackupReportsTest() {
        member.consensus.memberCalls =
                (id, request) ->
                        id == 2
                                ? completedFuture(second.own().toByteArray())
                                : failedFuture(new IllegalStateException("down"));
    }

    private BackupReports reports(long self) {
        List<Member> members =
                LongStream.rangeClosed(1, 3)
                        .mapToObj(id -> Member.newBuilder().setID(id).setName("m" + id).build())
                        .toList();
        return new BackupReports(
                new ClusterView(
                        new Identity(9, self, "", List.of(), members),
                        member.members,
                        Placement.DEFAULT),
                new PeerRequestSender(member.consensus),
                () -> now.toNanos());
    }

    /** Takes a second. */
    private void tell(BackupReports reports, String location, String readiness) {
        var report = BackupReport.newBuilder().setLocation(location).setReadiness(readiness);
        reports.report(report.build(), ROOT, (tenant, own) -> {}).toCompletableFuture().join();
        now = now.plusSeconds(1);
    }

    private BackupReports.Joined read() {
        return first.read(ROOT).toCompletableFuture().join();
    }

    @Test
    void the_latest_report_of_each_location_counts_whichever_member_has_it() {
        tell(first, "a", "old");
        tell(second, "b", "old");
        tell(second, "a", "new a");
        tell(first, "b", "new b");

        assertThat(read().reports())
                .extracting(one -> one.getReport().getReadiness(), ReceivedReport::getAgeMillis)
                .containsExactly(tuple("new a", 2000L), tuple("new b", 1000L));
        assertThat(read().missing()).containsExactly("m3");
    }

    @Test
    void only_a_recent_report_of_the_administrator_makes_a_tenant_backed_up() {
        var ready = BackupReport.newBuilder().setReady(true).setOfAdministrator(true).build();
        first.keep(ready, false);
        assertThat(first.isReady()).isFalse();

        first.keep(ready, true);
        assertThat(first.isReady()).isTrue();

        now = now.plus(BackupReports.STALE).plusSeconds(1);
        assertThat(first.isReady()).isFalse();
    }

    @Test
    void memory_is_limited_and_the_agent_that_keeps_reporting_stays() {
        for (int i = 0; i < 2 * BackupReports.LOCATIONS_MAX; i++) {
            tell(first, "steady", "x".repeat(5000));
            tell(first, "passing-" + i, "");
        }

        List<ReceivedReport> reports = read().reports();
        assertThat(reports).hasSize(BackupReports.LOCATIONS_MAX);
        assertThat(reports.get(reports.size() - 1).getReport().getReadiness())
                .isEqualTo("x".repeat(BackupReports.CHARACTERS_MAX) + "…");

        now = now.plus(BackupReports.KEPT);
        assertThat(read().reports()).isEmpty();
    }
}
