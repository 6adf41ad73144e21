package io.metastore.rest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.node.maintenance.BackupReports;
import io.metastore.peer.ReceivedReport;
import io.metastore.rest.RestFixture;
import io.metastore.rest.cluster.RecentResource.ContinuousBackup;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The timeline and the figures over HTTP. */
final class RecentResourceTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    private static JsonNode events() throws Exception {
        return RestFixture.json(REST.get("/api/v1/recent/events")).at("/data/items");
    }

    @Test
    void maintenance_is_in_the_timeline() throws Exception {
        assertThat(events().findValuesAsText("kind"))
                .contains("start")
                .doesNotContain("compaction");
        REST.put("/kv/a", "1");
        REST.put("/kv/a", "2");
        REST.json("POST", "/api/v1/compaction", "{\"revision\":3,\"physical\":true}");
        REST.send("POST", "/api/v1/defragmentation", "");

        JsonNode events = events();
        assertThat(events.findValuesAsText("message"))
                .containsOnlyOnce(
                        "the history before revision 3 was compacted",
                        "m1 was defragmented",
                        "m1 has started");
        assertThat(events.findValuesAsText("revision")).containsExactly("3");
        assertThat(events.at("/0/seenBy/0").asText()).isEqualTo("m1");
    }

    @Test
    void an_old_report_is_not_ready_and_impossible_times_are_unknown() {
        var received = ReceivedReport.newBuilder().setAgeMillis(60_000);
        received.getReportBuilder()
                .setReady(true)
                .setOldestUnixSeconds(1)
                .setNewestUnixSeconds(Long.MAX_VALUE);
        assertThat(RecentResource.backup(received.build()).ready()).isTrue();

        assertThat(RecentResource.backup(received.setAgeMillis(61_000).build()))
                .isEqualTo(
                        new ContinuousBackup(
                                "", "1970-01-01T00:00:01Z", null, 0, false, "", 61, true));
    }

    @Test
    void a_tenant_sees_the_place_of_its_own_backup_only() {
        var own = ReceivedReport.newBuilder();
        own.getReportBuilder().setLocation("own").setReadiness("ok");
        var other = ReceivedReport.newBuilder();
        other.getReportBuilder()
                .setLocation("/vault")
                .setReadiness("/vault is full")
                .setOfAdministrator(true);
        var all = new BackupReports.Joined(List.of(own.build(), other.build()), List.of());

        assertThat(RecentResource.backups(all, false).toString())
                .contains("own")
                .doesNotContain("vault");
        assertThat(RecentResource.backups(all, true).items())
                .extracting(ContinuousBackup::location)
                .containsExactly("own", "/vault");
    }

    @Test
    void figures_name_their_member_and_reject_a_wrong_time() throws Exception {
        JsonNode figures = RestFixture.json(REST.get("/api/v1/recent/figures")).get("data");
        assertThat(figures.get("member").asText()).isEqualTo("1");
        assertThat(figures.get("intervalMillis").asLong()).isEqualTo(5000);

        var wrong = REST.get("/api/v1/recent/figures?after=noon");
        assertThat(wrong.statusCode()).isEqualTo(400);
        assertThat(wrong.body()).contains("after");
    }
}
