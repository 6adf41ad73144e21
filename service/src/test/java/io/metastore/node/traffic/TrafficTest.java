package io.metastore.node.traffic;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.admin.TopRequest;
import io.metastore.api.admin.TopResponse;
import io.metastore.api.admin.TopRow;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.api.tenant.ListTenantsRequest;
import io.metastore.copy.ClusterClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TrafficTest {
    private static final Client ALICE = new Client("alice", "10.0.0.1", "10.0.0.1:1", "grpc");
    private static final Client ALICE_AGAIN = new Client("alice", "10.0.0.1", "10.0.0.1:2", "rest");
    private static final Client BOB = new Client("bob", "10.0.0.2", "10.0.0.2:1", "grpc");

    private final Traffic traffic = new Traffic();

    private Measurement begin(String prefix, String client) {
        var request = TopRequest.newBuilder().setPrefix(copyFromUtf8(prefix)).setClient(client);
        return traffic.begin(request.build()).orElseThrow();
    }

    private static PutRequest put(String key) {
        return PutRequest.newBuilder().setKey(copyFromUtf8(key)).build();
    }

    private void put(Client client, String key) {
        traffic.count(client, Activity.ofRequest(put(key), true), false);
    }

    @Test
    void keys_name_their_tenant_and_the_administrator_is_one_client_in_all() {
        Measurement all = traffic.begin(TopRequest.getDefaultInstance()).orElseThrow();

        for (String name : List.of("acme", "shop")) {
            var tenant = new Traffic(traffic, () -> name);
            tenant.count(ALICE, Activity.ofRequest(put("k"), true), true);
            tenant.count(BOB, Activity.ofRequest(put("k"), true), false);
        }

        assertThat(all.result(1).getClientsList())
                .extracting(TopRow::getUser)
                .containsExactlyInAnyOrder("alice", "acme/bob", "shop/bob");
        assertThat(all.result(1).getKeysList())
                .extracting(TopRow::getTenant)
                .containsExactlyInAnyOrder("acme", "shop");
    }

    private static String key(TopRow row) {
        return row.getKey().toStringUtf8();
    }

    @ParameterizedTest
    @CsvSource({
        "/registry/pods/default/web-0, '', /registry/pods/",
        "/registry/pods/default/web-0, /registry/, /registry/pods/",
        "/registry/pods/default/web-0, /registry/pods/, /registry/pods/default/",
        "/registry/minions/node.example.com, '', /registry/minions/",
        "/registry/services/specs/default/web, '', /registry/services/specs/",
        "/registry/cert-manager.io/certificates/a/b, '', /registry/cert-manager.io/certificates/",
        "/registry/health, '', /registry/",
        "/config/app/port, '', /config/",
        "config/app/port, con, config/",
        "/config/port, /config/, /config/",
        "greeting, '', ''"
    })
    void keys_are_grouped_by_resource_or_folder(String key, String asked, String group) {
        assertThat(Prefixes.of(copyFromUtf8(key), asked.length())).isEqualTo(copyFromUtf8(group));
    }

    @ParameterizedTest
    @CsvSource({"/a/, /a0, /a/", "/a/next-page, /a0, /a/", "/a/1, /a/7, /a/", "a, z, ''"})
    void a_range_counts_as_the_prefix_that_contains_it(String key, String end, String prefix) {
        assertThat(Target.of(copyFromUtf8(key), copyFromUtf8(end)))
                .isEqualTo(Target.ofPrefix(copyFromUtf8(prefix)));
    }

    @Test
    void a_full_table_keeps_what_is_large_by_any_figure_and_never_reports_too_much() {
        var table = new HeavyHitters<Integer>(1024, name -> name);
        var random = new SplittableRandom(1);
        Map<Integer, Long> requests = new HashMap<>();
        for (int i = 0; i < 200_000; i++) {
            // The busy name comes late, when others have had time to gather.
            int name = i > 100_000 && i % 50 == 0 ? -1 : random.nextInt(100_000);
            table.add(name, 1, 0, 10, 0);
            requests.merge(name, 1L, Long::sum);
            if (i == 1_000) {
                table.add(-2, 0, 0, 1_000_000, 0);
            }
        }
        Map<Integer, long[]> rows = new HashMap<>();
        table.forEach(rows::put);

        assertThat(table.isApproximate()).isTrue();
        assertThat(rows).hasSizeLessThanOrEqualTo(1024);
        assertThat(rows.get(-1)[0]).isGreaterThan(requests.get(-1) - 200_000 / 128);
        assertThat(rows.get(-2)[2]).isEqualTo(1_000_000);
        rows.forEach(
                (name, sums) ->
                        assertThat(sums[0]).isLessThanOrEqualTo(requests.getOrDefault(name, 0L)));
    }

    @Test
    void a_txn_is_one_request_for_each_of_its_keys_and_has_the_bytes_of_its_branch() {
        Measurement measurement = begin("", "");
        var get = RangeRequest.newBuilder().setKey(copyFromUtf8("/a/2"));
        var txn =
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder().setKey(copyFromUtf8("/a/1")))
                        .addSuccess(RequestOp.newBuilder().setRequestPut(put("/a/1")))
                        .addFailure(RequestOp.newBuilder().setRequestRange(get))
                        .build();
        var large = KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[1000]));
        var found =
                ResponseOp.newBuilder().setResponseRange(RangeResponse.newBuilder().addKvs(large));

        traffic.count(ALICE, Activity.ofRequest(txn, true), false);
        traffic.count(
                ALICE,
                Activity.ofResponse(txn, TxnResponse.newBuilder().addResponses(found).build()),
                false);

        TopResponse top = measurement.result(1);
        assertThat(top.getTotal().getRequests()).isEqualTo(1);
        assertThat(top.getPrefixesList())
                .extracting(TrafficTest::key, row -> row.getLoad().getRequests())
                .containsExactly(tuple("/a/", 1.0));
        assertThat(top.getKeysList())
                .extracting(
                        TrafficTest::key,
                        row -> row.getLoad().getRequests(),
                        row -> row.getLoad().getWrites(),
                        row -> row.getLoad().getBytes() > 1000)
                .containsExactlyInAnyOrder(
                        tuple("/a/1", 1.0, 1.0, false), tuple("/a/2", 1.0, 0.0, true));
    }

    @Test
    void each_measurement_counts_only_its_prefix_and_its_client() {
        Measurement ofPrefix = begin("/a/", "");
        Measurement ofUser = begin("", "bob");
        Measurement ofHost = begin("", "10.0.0.1");
        Measurement ofConnection = begin("", "10.0.0.1:2");

        put(ALICE, "/a/1");
        put(ALICE_AGAIN, "/a/2");
        put(BOB, "/b/1");

        assertThat(ofPrefix.result(2).getClientsList())
                .extracting(TopRow::getUser, TopRow::getAddress, row -> row.getLoad().getWrites())
                .containsExactly(tuple("alice", "10.0.0.1", 1.0));
        assertThat(ofUser.result(1).getKeysList()).map(TrafficTest::key).containsExactly("/b/1");
        assertThat(ofHost.result(1).getConnectionsCount()).isEqualTo(2);
        assertThat(ofConnection.result(1).getKeysList())
                .map(TrafficTest::key)
                .containsExactly("/a/2");
    }

    @Test
    void a_long_key_counts_as_a_range_of_its_beginning() {
        Measurement measurement = begin("", "");

        put(ALICE, "k".repeat(10_000) + "/1");

        TopResponse top = measurement.result(1);
        assertThat(top.getKeysList())
                .extracting(TrafficTest::key, TopRow::getRange)
                .containsExactly(tuple("k".repeat(256), true));
        assertThat(top.getPrefixes(0).getKey().size()).isEqualTo(256);
    }

    @Test
    void only_the_polls_of_an_agent_are_left_out_unless_it_is_asked_for() {
        Measurement measurement = begin("", "");
        Measurement ofAgent = begin("", "bob");
        var response = RangeResponse.newBuilder().setCount(1).build();

        for (var poll :
                List.of(
                        LeaseLeasesRequest.getDefaultInstance(),
                        AuthStatusRequest.getDefaultInstance(),
                        ListIndexesRequest.getDefaultInstance(),
                        HistoryRequest.getDefaultInstance(),
                        ListTenantsRequest.newBuilder().setBrief(true).build())) {
            traffic.count(ALICE, Activity.ofRequest(poll, false), false);
            traffic.count(BOB, Activity.ofRequest(poll, false), false);
        }
        traffic.count(BOB, Activity.ofRequest(ClusterClient.CURRENT, false), false);
        traffic.count(BOB, Activity.ofResponse(ClusterClient.CURRENT, response), false);

        TopResponse top = measurement.result(1);
        assertThat(top.getAgentPolls()).isEqualTo(6);
        assertThat(top.getTotal().getRequests()).isEqualTo(5);
        assertThat(top.getKeysList()).isEmpty();
        assertThat(top.getPrefixesList()).isEmpty();
        assertThat(top.getClientsList()).map(TopRow::getUser).containsExactly("alice");
        assertThat(ofAgent.result(1).getTotal().getRequests()).isEqualTo(6);
    }

    @Test
    void a_probe_of_the_revision_hides_no_other_read_and_no_write() {
        Measurement measurement = begin("", "");
        RangeRequest probe = ClusterClient.CURRENT;

        traffic.count(BOB, Activity.ofRequest(probe, false), false);
        put(BOB, "written");
        for (var read :
                List.of(
                        probe.toBuilder().setCountOnly(false),
                        probe.toBuilder().setRangeEnd(ClusterClient.ALL),
                        probe.toBuilder().setKey(copyFromUtf8("k")))) {
            traffic.count(BOB, Activity.ofRequest(read.build(), false), false);
        }

        assertThat(measurement.result(1).getKeysList())
                .map(TrafficTest::key)
                .containsExactlyInAnyOrder("\0", "", "k", "written");
        assertThat(measurement.result(1).getClients(0).getLoad().getRequests()).isEqualTo(4);
    }
}
