package io.metastore.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.BackupReport;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.app.config.CurrentConfig;
import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.NodeConfigMapping;
import io.metastore.app.metrics.RegistryMeters;
import io.metastore.app.metrics.Scrape;
import io.metastore.command.Command;
import io.metastore.datadir.MemberFiles;
import io.metastore.engine.Engine;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.StateStorage;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.level.Level;
import io.metastore.level.ThisProgram;
import io.metastore.node.FakeConsensus;
import io.metastore.node.ManualTimer;
import io.metastore.node.Node;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.TestEnvironment;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.raft.StateMachine;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of a real node that leads a cluster of one. */
class NodeMetricsTest {
    private static final String SAMPLES =
            """
            etcd_cluster_version{cluster_version="3.7"} 1
            etcd_debugging_lease_granted_total 2
            etcd_debugging_lease_renewed_total 0
            etcd_debugging_lease_revoked_total 1
            etcd_debugging_mvcc_compact_revision -1
            etcd_debugging_mvcc_current_revision 6
            etcd_debugging_mvcc_events_total 0
            etcd_debugging_mvcc_keys_total 3
            etcd_debugging_mvcc_pending_events_total 0
            etcd_debugging_mvcc_slow_watcher_total 0
            etcd_debugging_mvcc_total_put_size_in_bytes 4
            etcd_debugging_mvcc_watch_stream_total 0
            etcd_debugging_mvcc_watcher_total 0
            etcd_debugging_server_lease_expired_total 0
            etcd_mvcc_db_total_size_in_bytes %d
            etcd_mvcc_db_total_size_in_use_in_bytes %d
            etcd_mvcc_delete_total 1
            etcd_mvcc_put_total 4
            etcd_mvcc_range_total 1
            etcd_mvcc_txn_total 0
            etcd_server_has_leader 1
            etcd_server_id{server_id="8e9e05c52164694d"} 1
            etcd_server_is_leader 1
            etcd_server_is_learner 0
            etcd_server_leader_changes_seen_total 1
            etcd_server_learner_promote_successes 0
            etcd_server_proposals_applied_total 8
            etcd_server_proposals_committed_total 9
            etcd_server_proposals_failed_total 0
            etcd_server_proposals_pending 0
            etcd_server_read_indexes_failed_total 0
            etcd_server_slow_apply_total 0
            etcd_server_slow_read_indexes_total 0
            etcd_server_snapshot_apply_in_progress_total 0
            etcd_server_version{server_version="3.7.3"} 1
            metastore_build_info{commit="%s",version="%s"} 1
            metastore_cluster_level 0
            metastore_highest_level %d
            metastore_leader_priority 1
            metastore_leader_priority_transfer_failures_total 0
            metastore_leader_priority_transfers_total 0
            metastore_leader_trouble_handovers_total 0
            metastore_lease_refusals_total 0
            metastore_leases 1
            metastore_member_corrupt 0
            metastore_member_recovering 1
            metastore_member_trouble{cause="apply"} 0
            metastore_member_trouble{cause="behind"} 0
            metastore_member_trouble{cause="commit"} 0
            metastore_member_trouble{cause="disk"} 0
            metastore_member_trouble{cause="pauses"} 0
            metastore_member_trouble{cause="timer"} 0
            metastore_member_trouble{cause="unreachable"} 0
            metastore_process_paused_seconds_total 0
            metastore_repair_last_timestamp_seconds 0
            metastore_repair_refused 0
            metastore_repairs_total 0
            metastore_rocksdb_all_keys_cached 0
            metastore_rocksdb_cached_keys 0
            metastore_rocksdb_cached_value_misses_total 0
            metastore_rocksdb_cached_values_bytes 0
            metastore_state_expanded_size_bytes %2$d
            metastore_state_native_memory_bytes 0
            metastore_watcher_refusals_total 0
            """;

    private final Scrape scrape = new Scrape();
    private final FakeConsensus consensus = new FakeConsensus();
    private final Engine engine = new MemoryEngine();
    private final ManualTimer timer = new ManualTimer();
    private Node node;
    private int applied;

    @BeforeEach
    void lead(@TempDir Path directory) {
        NodeConfig config =
                NodeConfigMapping.from(
                        Map.of(
                                "data-dir", directory.toString(),
                                "quota-backend-bytes", "4000",
                                "message-memory-bytes", "5000"));
        NodeEnvironment usual = new TestEnvironment(timer).environment();
        node =
                new Node(
                        NodeSettingsMapping.from(
                                new CurrentConfig(config),
                                NodeSettingsMapping.identity(config),
                                false),
                        new StateStorage(
                                engine,
                                SnapshotFileFormat.writer(engine),
                                true,
                                MemberFiles.SNAPSHOTS),
                        consensus,
                        new NodeEnvironment(
                                usual.executors(),
                                usual.nanoTime(),
                                usual.wallMillis(),
                                usual.randomLongs(),
                                new RegistryMeters(scrape.registry()),
                                usual.events()));
        node.start();
        machine().leaderChanged(node.identity().memberId(), 1);
        machine().leadershipStarted(1);
    }

    private StateMachine machine() {
        return Objects.requireNonNull(consensus.machine);
    }

    private void applyProposed() {
        // Proposals from before the election are sent again by the timer.
        timer.passMillis(1_000);
        while (applied < consensus.proposed.size()) {
            machine().apply(engine.appliedIndex() + 1, 1, consensus.proposed.get(applied++));
        }
        machine().applyBatchEnded();
    }

    @Test
    void figures_are_scraped_under_the_names_of_etcd() {

        Stream.of("a", "b", "c", "d").forEach(key -> propose(ReplicaFixture.put(key, 0)));
        propose(delete("a"));
        propose(ReplicaFixture.grant(1, 60));
        propose(ReplicaFixture.grant(2, 60));
        propose(revoke(1));
        node.stats().ranged();
        consensus.committedIndex = 9;
        consensus.appliedIndex = 8;
        applyProposed();
        // What is read must survive a collection.
        System.gc();

        assertThat(scrape.samples().entrySet().stream().map(NodeMetricsTest::line))
                .containsAll(
                        SAMPLES.formatted(
                                        engine.sizeBytes(),
                                        engine.sizeInUseBytes(),
                                        ThisProgram.commit(),
                                        ThisProgram.version(),
                                        Level.HIGHEST.number())
                                .lines()
                                .toList());
        assertThat(scrape.types())
                .containsEntry("etcd_server_has_leader", "gauge")
                .containsEntry("etcd_server_proposals_committed_total", "gauge")
                .containsEntry("etcd_server_leader_changes_seen_total", "counter")
                .containsEntry("etcd_mvcc_put_total", "counter")
                .containsEntry("etcd_disk_backend_commit_duration_seconds", "histogram")
                .containsEntry("etcd_debugging_mvcc_keys_total", "gauge");
    }

    @Test
    void a_member_tells_whether_an_agent_reports_a_backup() {
        String ready = "metastore_reported_backup_ready";
        String time = "metastore_reported_backup_timestamp_seconds";
        assertThat(scrape.samples()).containsEntry(ready, 0.0).containsEntry(time, 0.0);

        var report = BackupReport.newBuilder().setReady(true).setNewestUnixSeconds(1234);
        node.services().backupReports().keep(report.build(), false);
        assertThat(scrape.samples()).containsEntry(ready, 1.0).containsEntry(time, 1234.0);

        node.services().backupReports().keep(report.setReady(false).build(), false);
        assertThat(scrape.samples()).containsEntry(ready, 0.0).containsEntry(time, 1234.0);
    }

    private void propose(Command command) {
        node.proposals().submit(command, Caller.ofMember(Runnable::run));
    }

    private static Command delete(String key) {
        return Command.newBuilder()
                .setDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
    }

    private static Command revoke(long lease) {
        return Command.newBuilder()
                .setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease))
                .build();
    }

    private static String line(Map.Entry<String, Double> sample) {
        return sample.getKey() + " " + sample.getValue().longValue();
    }

    @Test
    void an_alarm_has_a_meter_from_the_first_time_it_is_raised() {

        String alarm = "etcd_debugging_server_alarms{alarm_type=\"NOSPACE\",server_id=\"1\"}";
        assertThat(scrape.samples())
                .containsEntry("etcd_server_quota_backend_bytes", 4000.0)
                .containsEntry("metastore_message_memory_limit_bytes", 5000.0)
                .doesNotContainKey(alarm);

        request(AlarmRequest.AlarmAction.ACTIVATE);
        assertThat(scrape.samples()).containsEntry(alarm, 1.0);

        request(AlarmRequest.AlarmAction.DEACTIVATE);
        assertThat(scrape.samples()).containsEntry(alarm, 0.0);
    }

    private void request(AlarmRequest.AlarmAction action) {
        node.services()
                .maintenance()
                .alarm(
                        AlarmRequest.newBuilder()
                                .setAction(action)
                                .setMemberID(1)
                                .setAlarm(AlarmType.NOSPACE)
                                .build(),
                        Caller.ofMember(Runnable::run));
        applyProposed();
    }
}
