package io.metastore.app.metrics;

import io.metastore.api.EtcdVersion;
import io.metastore.api.admin.Program;
import io.metastore.node.Node;
import io.metastore.node.access.MemberGate;
import io.metastore.node.health.Cause;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.membership.AutoRepair;
import io.metastore.node.runtime.NodeStats;
import io.metastore.node.state.StateFigures;
import io.metastore.node.upgrade.UpgradeService;
import io.metastore.watch.WatchStats;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * What a member does and holds, under etcd's names. The figures are visible as long as this object
 * is reachable.
 */
public final class NodeMetrics {
    private final Meters meters;

    public NodeMetrics(MeterRegistry registry, Node node) {
        meters = new Meters(registry);
        versions(node.identity().memberId());
        program(node.services().upgrades());
        leadership(node);
        placement(node);
        health(node);
        repairs(node.repair());
        proposals(node);
        reads(node.stats());
        changes(node.stats());
        state(node.stateFigures());
        watches(node.watches().stats());
        meters.counter(
                "metastore_lease_refusals_total",
                "Number of leases that were refused at max-leases.",
                node.services().leases()::refusals);
        leases(node.stats());
    }

    private void program(UpgradeService upgrades) {
        Program program = upgrades.version().getProgram();
        meters.flag(
                "metastore_build_info",
                "The version of MetaStore that this member runs.",
                () -> true,
                "version",
                program.getVersion(),
                "commit",
                program.getCommit());
        meters.gauge(
                "metastore_cluster_level",
                "The level of the cluster, as far as this member has applied the log.",
                () -> upgrades.version().getLevel());
        meters.gauge(
                "metastore_highest_level",
                "The highest level that the program of this member can run at.",
                program::getHighestLevel);
    }

    private void versions(long memberId) {
        meters.flag(
                "etcd_server_version",
                "The etcd version that this member implements.",
                () -> true,
                "server_version",
                EtcdVersion.RELEASE);
        meters.flag(
                "etcd_cluster_version",
                "The etcd version that all members support.",
                () -> true,
                "cluster_version",
                EtcdVersion.CLUSTER.substring(0, EtcdVersion.CLUSTER.lastIndexOf('.')));
        meters.flag(
                "etcd_server_id",
                "The ID of this member in hexadecimal.",
                () -> true,
                "server_id",
                Long.toHexString(memberId));
    }

    private void leadership(Node node) {
        meters.flag(
                "etcd_server_has_leader", "Whether a leader is known.", node.leadership()::isKnown);
        meters.flag(
                "etcd_server_is_leader", "Whether this member leads.", node.leadership()::isSelf);
        meters.flag(
                "etcd_server_is_learner",
                "Whether this member is a learner.",
                node.cluster()::isLearner);
        MemberGate gate = node.services().callers().gate();
        meters.flag(
                "metastore_member_recovering",
                "Whether this member rejects clients until it has caught up with a majority.",
                gate::isRecovering);
        meters.flag(
                "metastore_member_corrupt",
                "Whether this member serves no data because the alarm CORRUPT names it.",
                gate::isCorrupt);
        meters.counter(
                "etcd_server_leader_changes_seen_total",
                "Number of leader changes seen.",
                node.leadership()::changesSeen);
    }

    private void placement(Node node) {
        meters.gauge(
                "metastore_leader_priority",
                "The leader priority of this member.",
                node.cluster()::leaderPriority);
        meters.counter(
                "metastore_leader_priority_transfers_total",
                "Number of times that this member has handed over to one with a higher priority.",
                node.membership().placement()::transfers);
        meters.counter(
                "metastore_leader_priority_transfer_failures_total",
                "Number of times that a member with a higher priority did not take over.",
                node.membership().placement()::failures);
    }

    private void health(Node node) {
        MemberHealth health = node.health();
        for (Cause cause : Cause.values()) {
            meters.flag(
                    "metastore_member_trouble",
                    "Whether this member is not ready because it is stuck or slow, by cause.",
                    () -> health.hasTrouble(cause),
                    "cause",
                    cause.label());
        }
        meters.seconds(
                "metastore_process_paused_seconds_total",
                "Time in which the process has not run, without pauses below 50 ms.",
                health::pausedNanos);
        meters.counter(
                "metastore_leader_trouble_handovers_total",
                "Number of times that this member has given up the leadership because of a trouble.",
                node.membership().stepAside()::handovers);
    }

    private void repairs(AutoRepair repair) {
        meters.counter(
                "metastore_repairs_total",
                "Number of damaged members that this member has replaced as the leader.",
                repair::repairs);
        meters.flag(
                "metastore_repair_refused",
                "Whether this member, as the leader, refuses to replace a damaged member.",
                repair::isRefusing);
        meters.gauge(
                "metastore_repair_last_timestamp_seconds",
                "The time of the last automatic repair in the cluster; 0 if there was none.",
                repair::lastSeconds);
    }

    private void proposals(Node node) {
        meters.gauge(
                "etcd_server_proposals_committed_total",
                "The index of the last committed entry.",
                () -> node.consensusStatus().committedIndex());
        meters.gauge(
                "etcd_server_proposals_applied_total",
                "The index of the last applied entry.",
                () -> node.consensusStatus().appliedIndex());
        meters.gauge(
                "etcd_server_proposals_pending",
                "Number of proposals in progress.",
                node.proposals()::pending);
        meters.counter(
                "etcd_server_proposals_failed_total",
                "Number of failed proposals.",
                node.proposals()::failed);
        meters.counter(
                "etcd_server_slow_apply_total",
                "Number of entries that took long to apply.",
                node.stats()::slowApplies);
        meters.counter(
                "etcd_server_learner_promote_successes",
                "Number of promoted learners.",
                node.stats()::learnersPromoted);
        meters.flag(
                "etcd_server_snapshot_apply_in_progress_total",
                "Whether a snapshot is being applied.",
                node.stats()::isLoadingSnapshot);
    }

    private void reads(NodeStats stats) {
        meters.counter("etcd_mvcc_range_total", "Ranges read by this member.", stats::ranges);
        meters.counter(
                "etcd_server_read_indexes_failed_total",
                "Number of failed read index requests.",
                stats::barriersFailed);
        meters.counter(
                "etcd_server_slow_read_indexes_total",
                "Number of read index requests that took longer than half a second.",
                stats::barriersSlow);
    }

    private void changes(NodeStats stats) {
        meters.counter("etcd_mvcc_put_total", "Puts of this member.", stats::puts);
        meters.counter("etcd_mvcc_delete_total", "Deletes of this member.", stats::deletes);
        meters.counter("etcd_mvcc_txn_total", "Transactions of this member.", stats::txns);
        meters.gauge(
                "etcd_debugging_mvcc_total_put_size_in_bytes",
                "The bytes put so far.",
                stats::putBytes);
    }

    private void state(StateFigures state) {
        meters.gauge(
                "etcd_debugging_mvcc_current_revision", "The current revision.", state::revision);
        meters.gauge(
                "etcd_debugging_mvcc_compact_revision",
                "The revision of the last compaction.",
                state::compactRevision);
        meters.gauge("etcd_debugging_mvcc_keys_total", "Keys in the store.", state::keys);
        meters.gauge("metastore_leases", "Leases that have not expired.", state::leases);
        meters.gauge(
                "etcd_mvcc_db_total_size_in_bytes", "The size of the store.", state::sizeBytes);
        meters.gauge(
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "The size of the data in the store.",
                state::sizeInUseBytes);
        meters.gauge(
                "metastore_state_native_memory_bytes",
                "Memory outside the heap for the state; rocksdb-memory-bytes bounds caches and"
                        + " write buffers.",
                state::nativeMemoryBytes);
    }

    private void watches(WatchStats watches) {
        meters.gauge(
                "etcd_debugging_mvcc_watch_stream_total", "Open watch streams.", watches::streams);
        meters.gauge("etcd_debugging_mvcc_watcher_total", "Watchers.", watches::watchers);
        meters.counter(
                "metastore_watcher_refusals_total",
                "Number of watchers that were refused or canceled at a limit.",
                watches::refusals);
        meters.gauge(
                "etcd_debugging_mvcc_slow_watcher_total",
                "Number of watchers that are behind the current revision.",
                watches::slowWatchers);
        meters.gauge(
                "etcd_debugging_mvcc_pending_events_total",
                "Number of events waiting to be sent.",
                watches::pendingEvents);
        meters.counter(
                "etcd_debugging_mvcc_events_total",
                "Events sent to watchers.",
                watches::eventsTotal);
    }

    private void leases(NodeStats stats) {
        meters.counter(
                "etcd_debugging_lease_granted_total", "Leases granted.", stats::leasesGranted);
        meters.counter(
                "etcd_debugging_lease_renewed_total", "Leases renewed.", stats::leasesRenewed);
        meters.counter(
                "etcd_debugging_lease_revoked_total", "Leases revoked.", stats::leasesRevoked);
        meters.counter(
                "etcd_debugging_server_lease_expired_total",
                "Leases expired.",
                stats::leasesExpired);
    }
}
