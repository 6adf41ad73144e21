package io.metastore.tests.http;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All metrics exist that etcd's published dashboard and alert rules use. */
@OnCluster(members = 3, products = Product.METASTORE, storages = Storage.MIXED)
final class MonitoringIT {
    /** The metrics, with the labels that the expressions use for selection or grouping. */
    private static final List<String> SELECTED =
            """
            etcd_disk_backend_commit_duration_seconds_bucket le
            etcd_disk_wal_fsync_duration_seconds_bucket le
            etcd_mvcc_db_total_size_in_bytes
            etcd_mvcc_db_total_size_in_use_in_bytes
            etcd_network_client_grpc_received_bytes_total
            etcd_network_client_grpc_sent_bytes_total
            etcd_network_peer_received_bytes_total From
            etcd_network_peer_round_trip_time_seconds_bucket To le
            etcd_network_peer_sent_bytes_total To
            etcd_network_peer_sent_failures_total To
            etcd_server_has_leader
            etcd_server_heartbeat_send_failures_total
            etcd_server_leader_changes_seen_total
            etcd_server_proposals_applied_total
            etcd_server_proposals_committed_total
            etcd_server_proposals_failed_total
            etcd_server_proposals_pending
            etcd_server_quota_backend_bytes
            etcd_server_slow_read_indexes_total
            grpc_server_handled_total grpc_type="unary" grpc_code="Unavailable" grpc_method
            grpc_server_handled_total grpc_type="bidi_stream" grpc_service="etcdserverpb.Lease"
            grpc_server_handled_total grpc_type="bidi_stream" grpc_service="etcdserverpb.Watch"
            grpc_server_started_total grpc_type="unary"
            grpc_server_started_total grpc_type="bidi_stream" grpc_service="etcdserverpb.Lease"
            grpc_server_started_total grpc_type="bidi_stream" grpc_service="etcdserverpb.Watch"
            process_resident_memory_bytes
            """
                    .lines()
                    .toList();

    /** Metrics that every member of a cluster of three has after serving requests. */
    private static final List<String> MOVING =
            """
            etcd_disk_wal_write_bytes_total
            etcd_disk_wal_write_duration_seconds_count
            etcd_network_known_peers Local Remote
            etcd_network_active_peers Local Remote
            etcd_network_peer_received_bytes_total From
            etcd_network_peer_round_trip_time_seconds_count To
            etcd_network_peer_sent_bytes_total To
            etcd_server_apply_duration_seconds_count version="v3" op="Put" success="true"
            etcd_server_range_duration_seconds_count success="true"
            """
                    .lines()
                    .toList();

    private static final Duration MOVED_MAX = Duration.ofSeconds(30);

    private final Cluster cluster;

    MonitoringIT(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void every_panel_and_rule_has_data() {
        for (Member member : cluster.members()) {
            member.client().kv().put(put("monitoring", "v"));
            member.client().kv().range(get("monitoring"));

            String metrics = new Http(member).get("/metrics").body();

            assertThat(SELECTED).allMatch(wanted -> series(metrics, wanted).findAny().isPresent());
            for (String wanted : MOVING) {
                Await.until(wanted + " of " + member, MOVED_MAX, () -> hasMoved(member, wanted));
            }
        }
    }

    @Test
    void the_variables_name_the_leader_and_its_followers() {
        Await.until(
                "the leader reports that it replicates to all members",
                MOVED_MAX,
                () -> {
                    var variables = Http.json(new Http(cluster.leader()).get("/debug/vars").body());
                    var raft = variables.get("raft.status");
                    List<String> states = raft.get("progress").findValuesAsText("state");
                    return raft.get("raftState").asText().equals("StateLeader")
                            && raft.get("lead").equals(raft.get("id"))
                            && Collections.frequency(states, "StateReplicate")
                                    == cluster.members().size();
                });
    }

    private static boolean hasMoved(Member member, String wanted) {
        return series(new Http(member).get("/metrics").body(), wanted)
                .anyMatch(MonitoringIT::isPositive);
    }

    private static Stream<String> series(String metrics, String wanted) {
        String[] words = wanted.split(" ", -1);
        return metrics.lines()
                .filter(line -> line.startsWith(words[0] + "{") || line.startsWith(words[0] + " "))
                .filter(line -> Stream.of(words).skip(1).allMatch(label -> has(line, label)));
    }

    private static boolean has(String line, String label) {
        return line.contains(label.endsWith("\"") ? label : label + "=\"");
    }

    private static boolean isPositive(String line) {
        return Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)) > 0;
    }
}
