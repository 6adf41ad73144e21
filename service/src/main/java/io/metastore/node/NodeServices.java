package io.metastore.node;

import io.metastore.node.maintenance.BackupReports;
import io.metastore.node.maintenance.MaintenanceEvents;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.maintenance.RecentActivity;
import io.metastore.node.membership.ClusterService;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.remote.RemoteMembers;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.top.TopService;
import io.metastore.node.upgrade.UpgradeService;

/** What a node does for its clients that concerns the whole cluster. Any thread. */
public record NodeServices(
        ClusterService cluster,
        MaintenanceService maintenance,
        TopService top,
        RecentActivity recent,
        BackupReports backupReports,
        RemoteMembers remoteMembers,
        UpgradeService upgrades) {
    static NodeServices of(Node node) {
        Replication log = node.replication;
        NodeEnvironment environment = node.environment;
        Tenant tenant = node.tenant();
        var peers = new PeerRequestSender(node.consensus);
        var upgrades =
                new UpgradeService(
                        node.identity(),
                        node.cluster(),
                        node.stores.level(),
                        node.consensus,
                        log.proposals());
        upgrades.tellRepairObstacle(node.repair()::refusal);
        var events =
                new MaintenanceEvents(
                        environment.events().timeline(),
                        node.identity(),
                        node::isRecovering,
                        node.stores.keys()::compactRevision,
                        tenant.maintenance());
        return new NodeServices(
                tenant.member().cluster(),
                tenant.member().maintenance(),
                tenant.member().top(),
                new RecentActivity(events, environment.background()),
                tenant.member().backupReports(),
                new RemoteMembers(
                        log.leadership(), peers, node.settings.proposals().timeoutMillis()),
                upgrades);
    }
}
