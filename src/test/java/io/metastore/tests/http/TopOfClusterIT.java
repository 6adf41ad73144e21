package io.metastore.tests.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.metastore.api.admin.SpaceRequest;
import io.metastore.api.admin.SpaceResponse;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Requests;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One member reports what the clients of all members do, and both engines tell the space. */
@OnCluster(members = 3, products = Product.METASTORE)
final class TopOfClusterIT {
    private static final String KEY = "/top-traffic/key";

    private final Cluster cluster;
    private final Http rest;
    private final Http gateway;

    TopOfClusterIT(Cluster cluster) {
        this.cluster = cluster;
        this.rest = new Http(cluster.member(0));
        this.gateway = new Http(cluster.member(1));
    }

    @Test
    @Tag("real-time")
    void each_member_counts_its_clients_on_every_interface() {
        var _ = cluster.client().kv().put(Requests.put(KEY, "value"));

        // The first request of its kind can take longer than the interval.
        readOnEveryInterface();

        Await.once("all three readers are seen", this::membersStood, this::seesAllReaders);
    }

    private Duration membersStood() {
        // A member notices a pause at its next tick.
        Await.pause(Duration.ofMillis(200));
        double seconds =
                cluster.members().stream()
                        .mapToDouble(
                                member ->
                                        new Http(member)
                                                .metric("metastore_process_paused_seconds_total"))
                        .sum();
        return Duration.ofMillis(Math.round(1000 * seconds));
    }

    private void readOnEveryInterface() {
        rest.get("/kv?prefix=" + KEY);
        gateway.call("/v3/kv/range", "{\"key\":\"" + Http.base64(KEY) + "\"}");
        var _ = cluster.member(2).client().kv().range(Requests.get(KEY));
    }

    private boolean seesAllReaders() {
        var answer =
                CompletableFuture.supplyAsync(
                        () -> rest.get("/api/v1/top?interval=3s&prefix=/top-traffic/"));
        while (!answer.isDone()) {
            readOnEveryInterface();
            Await.pause(Duration.ofMillis(50));
        }
        JsonNode top = Http.json(answer.join().body()).get("data");
        if (top.get("connections").size() < 3 || top.findValues("latencyMillis").size() < 3) {
            return false;
        }
        assertThat(top.get("connections").findValuesAsText("api"))
                .containsOnly("rest", "gateway", "grpc");
        assertThat(top.get("clients").findValuesAsText("address")).containsExactly("127.0.0.1");
        assertThat(top.get("members"))
                .hasSize(3)
                .allSatisfy(one -> assertThat(one.at("/load/bytes").asDouble()).isPositive())
                .allSatisfy(one -> assertThat(one.at("/vitals/heapBytes").asLong()).isPositive());
        return true;
    }

    @Test
    void all_members_find_the_same_live_data() {
        for (String key : new String[] {"/top-space/a", "/top-space/a", "/top-space/b"}) {
            var _ = cluster.client().kv().put(Requests.put(key, "x".repeat(2_000)));
        }
        var _ = cluster.client().kv().deleteRange(Requests.delete("/top-space/b"));
        var request =
                SpaceRequest.newBuilder().setPrefix(ByteString.copyFromUtf8("/top-space/")).build();

        for (Member member : cluster.members()) {
            // After a linearizable read, the member has the writes.
            var read = member.client().kv().range(Requests.get("/top-space/a"));
            SpaceResponse space;
            do {
                space = member.client().admin().topSpace(request);
            } while (!space.getComplete());

            assertThat(space.getRevision()).isGreaterThanOrEqualTo(read.getHeader().getRevision());
            assertThat(space.getTotal().getKeys()).isEqualTo(1);
            assertThat(space.getTotal().getLiveBytes()).isEqualTo(2_012);
            assertThat(space.getTotal().getVersions()).isEqualTo(3);
        }
    }
}
