package io.metastore.rest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.level.Level;
import io.metastore.level.ThisProgram;
import io.metastore.node.access.Caller;
import io.metastore.rest.RestFixture;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Status, members and maintenance. */
final class ClusterEndpointsTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void the_status_has_the_version_of_metastore_beside_that_of_etcd() throws Exception {
        JsonNode status = RestFixture.json(REST.get("/status"));
        JsonNode members = RestFixture.json(REST.get("/api/v1/members")).at("/data/items");
        int highest = Level.HIGHEST.number();

        assertThat(status.at("/cluster/level").asInt()).isEqualTo(highest);
        assertThat(status.at("/cluster/targetLevel").asInt()).isEqualTo(highest);
        for (JsonNode member : List.of(status.get("member"), members.at("/0/state"))) {
            assertThat(member.get("version").asText()).startsWith("3.");
            assertThat(member.at("/program/version").asText()).isEqualTo(ThisProgram.version());
            assertThat(member.at("/program/highestLevel").asInt()).isEqualTo(highest);
            assertThat(member.get("level").asInt()).isEqualTo(highest);
        }
    }

    @Test
    void the_status_shows_cluster_and_member() throws Exception {
        JsonNode status = RestFixture.json(REST.get("/status"));
        assertThat(status.get("healthy").asBoolean()).isTrue();
        assertThat(status.at("/cluster/leader").asText()).isEqualTo("1");
        assertThat(status.at("/cluster/members/0/name").asText()).isEqualTo("m1");
        assertThat(status.at("/member/role").asText()).isEqualTo("leader");
        assertThat(RestFixture.json(REST.get("/api/v1/status")).get("data").has("member")).isTrue();
    }

    @Test
    void members_are_found_by_name_and_id() throws Exception {
        JsonNode members = RestFixture.json(REST.get("/api/v1/members")).at("/data/items");
        assertThat(members.findValuesAsText("id")).containsExactly("1");
        assertThat(members.at("/0/state/role").asText()).isEqualTo("leader");
        assertThat(members.at("/0/state/dataBytes").asLong()).isPositive();
        var unknown = REST.send("DELETE", "/api/v1/members/nobody", "");
        assertThat(unknown.statusCode()).isEqualTo(404);
        assertThat(RestFixture.json(unknown).get("code").asText()).isEqualTo("MEMBER_NOT_FOUND");
        // The only member cannot be promoted: it votes already.
        assertThat(REST.send("POST", "/api/v1/members/m1/promote", "").statusCode()).isEqualTo(409);
        assertThat(REST.json("POST", "/api/v1/members", "{\"peerUrls\":[\"x\"]}").statusCode())
                .isEqualTo(400);
    }

    @Test
    void the_settings_of_the_member_are_shown() throws Exception {
        JsonNode settings = RestFixture.json(REST.get("/api/v1/settings")).get("data");
        assertThat(settings.get("name").asText()).isEqualTo("m1");
    }

    @Test
    void a_reload_names_its_files_and_what_has_changed() throws Exception {
        var response = REST.send("POST", "/api/v1/settings/reload", "");
        assertThat(response.body()).contains("\"files\":[\"m1.yaml\"],\"changed\":[]");
    }

    @Test
    void requests_for_other_members_are_passed_on() throws Exception {
        String space = "/api/v1/defragmentation?member=";
        assertThat(REST.send("POST", space + "m1", "").statusCode()).isEqualTo(200);
        assertThat(REST.send("POST", space + "m9", "").statusCode()).isEqualTo(404);
        var moved = REST.json("POST", "/api/v1/leader", "{\"member\":\"m1\"}");
        assertThat(moved.statusCode()).isEqualTo(200);
    }

    @Test
    void alarms_are_shown_and_cleared() throws Exception {
        REST.node()
                .services()
                .maintenance()
                .alarm(
                        AlarmRequest.newBuilder()
                                .setAction(AlarmAction.ACTIVATE)
                                .setAlarm(AlarmType.NOSPACE)
                                .setMemberID(1)
                                .build(),
                        Caller.ofMember(Runnable::run))
                .toCompletableFuture()
                .join();
        assertThat(REST.put("/kv/full", "x").statusCode()).isEqualTo(507);
        assertThat(REST.get("/api/v1/alarms").body()).contains("NOSPACE");

        assertThat(REST.send("DELETE", "/api/v1/alarms", "").body()).contains("NOSPACE");

        assertThat(REST.get("/api/v1/alarms").body()).doesNotContain("NOSPACE");
        assertThat(REST.put("/kv/full", "x").statusCode()).isEqualTo(201);
    }

    @Test
    void history_is_compacted_and_space_returned() throws Exception {
        long first =
                RestFixture.json(REST.json("PUT", "/api/v1/keys/c", "{\"value\":\"1\"}"))
                        .get("revision")
                        .asLong();
        REST.put("/kv/c", "2");
        REST.put("/kv/c", "3");
        String body = "{\"revision\":" + (first + 2) + ",\"physical\":true}";
        assertThat(REST.json("POST", "/api/v1/compaction", body).statusCode()).isEqualTo(200);
        var gone = REST.get("/kv/c?revision=" + first);
        assertThat(gone.statusCode()).isEqualTo(410);
        assertThat(RestFixture.json(gone).get("code").asText()).isEqualTo("COMPACTED");
        assertThat(RestFixture.json(REST.get("/status")).get("compactRevision").asLong())
                .isEqualTo(first + 2);
        assertThat(REST.send("POST", "/api/v1/defragmentation", "").statusCode()).isEqualTo(200);
    }

    @Test
    void a_backup_ends_with_its_checksum() throws Exception {
        REST.put("/kv/backup", "x");
        var request = REST.http().request("/api/v1/backup").build();
        byte[] backup = REST.http().client().send(request, BodyHandlers.ofByteArray()).body();
        int end = backup.length - 32;
        byte[] checksum = MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(backup, end));
        assertThat(Arrays.copyOfRange(backup, end, backup.length)).isEqualTo(checksum);
    }
}
