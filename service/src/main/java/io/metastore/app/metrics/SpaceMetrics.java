package io.metastore.app.metrics;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.node.Node;
import io.metastore.node.admission.Alarms;
import io.metastore.node.disk.DirectoryFigures;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.kv.MessageMemory;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Quota, alarms, memory for messages and disk usage, under etcd's names where etcd has one. The
 * figures are visible as long as this object is reachable.
 */
public final class SpaceMetrics {
    private final Meters meters;
    private final Alarms alarms;

    /** Alarms that have a meter: one for each that was ever raised. Guarded by this. */
    private final Set<AlarmMember> known = new HashSet<>();

    public SpaceMetrics(MeterRegistry registry, Node node) {
        meters = new Meters(registry);
        alarms = node.space().alarms();
        maintenance(node);
        messages(node.messages());
        disk(node.space().disk());
        directories(node.maintenance().directories());
        alarms.onChange(this::changed);
    }

    private synchronized void changed(List<AlarmMember> raised) {
        for (AlarmMember alarm : raised) {
            if (known.add(alarm)) {
                meters.flag(
                        "etcd_debugging_server_alarms",
                        "Whether an alarm is raised.",
                        () -> alarms.raised().contains(alarm),
                        "server_id",
                        Long.toHexString(alarm.getMemberID()),
                        "alarm_type",
                        alarm.getAlarm().name());
            }
        }
    }

    private void maintenance(Node node) {
        meters.gauge(
                "etcd_server_quota_backend_bytes",
                "The quota of the store; negative for no limit.",
                node.space()::quotaBytes);
        meters.gauge(
                "metastore_history_percent",
                "Share of the keys' data that a compaction can remove; -1 unless the quota is almost full.",
                () -> node.maintenance().quotaWarning().historyPercent().orElse(-1));
        meters.flag(
                "etcd_disk_defrag_inflight",
                "Whether a defragmentation is running.",
                node.maintenance().defragmentation()::isRunning);
        meters.counter(
                "etcd_debugging_mvcc_db_compaction_keys_total",
                "Number of versions removed by compactions.",
                node.maintenance().compaction()::removedVersions);
        meters.flag(
                "metastore_compaction_running",
                "Whether a compaction is running.",
                node.maintenance().compaction()::isRunning);
    }

    private void disk(DiskSpace disk) {
        meters.gauge("metastore_disk_free_bytes", "Free space on the data disk.", disk::freeBytes);
        meters.gauge(
                "metastore_disk_reserve_bytes",
                "Free space below which writes are rejected.",
                disk::reserveBytes);
        meters.gauge(
                "metastore_disk_level",
                "0: enough space, 1: writes are rejected, 2: only reads"
                        + " and keepalives are accepted.",
                () -> disk.level().ordinal());
    }

    private void messages(MessageMemory messages) {
        meters.gauge(
                "metastore_message_memory_bytes",
                "Memory used by requests and responses in progress.",
                messages::usedBytes);
        meters.gauge(
                "metastore_message_memory_limit_bytes",
                "Maximum memory for requests and responses in progress.",
                messages::bytesMax);
        meters.counter(
                "metastore_message_memory_refusals_total",
                "Number of requests rejected because the memory for messages was full.",
                messages::refusals);
        meters.counter(
                "metastore_message_memory_dropped_connections_total",
                "Number of stalled connections closed to free memory for messages.",
                messages::dropped);
    }

    private void directories(DirectoryFigures directories) {
        meters.gauge(
                "metastore_log_bytes",
                "Bytes of the Raft log on the disk.",
                () -> directories.log().bytes());
        meters.gauge(
                "metastore_log_files", "Files of the Raft log.", () -> directories.log().files());
        meters.gauge(
                "metastore_snapshot_bytes",
                "Bytes of snapshots.",
                () -> directories.snapshots().bytes());
        meters.gauge(
                "metastore_snapshot_age_seconds",
                "Time since the latest snapshot; -1 if there is none.",
                directories::snapshotAgeSeconds);
        meters.gauge(
                "metastore_state_bytes",
                "Bytes of the state on the disk.",
                () -> directories.state().bytes());
        meters.gauge(
                "metastore_state_files", "Files of the state.", () -> directories.state().files());
    }
}
