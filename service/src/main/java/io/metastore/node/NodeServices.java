package io.metastore.node;

import io.metastore.member.Identity;
import io.metastore.node.maintenance.BackupReports;
import io.metastore.node.maintenance.MaintenanceEvents;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.maintenance.RecentActivity;
import io.metastore.node.maintenance.RevisionTimes;
import io.metastore.node.membership.ClusterService;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.remote.RemoteMembers;
import io.metastore.node.repair.AutoRepair;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.state.Stores;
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
        UpgradeService upgrades,
        RevisionTimes revisionTimes) {

    /**
     * @param tenant "default"
     */
    static NodeServices of(SharedParts shared, Tenant tenant, AutoRepair repair) {
        Replication log = shared.replication;
        NodeEnvironment environment = shared.environment;
        Stores stores = shared.stores;
        Identity identity = shared.settings.identity();
        var peers = new PeerRequestSender(shared.consensus);
        var upgrades =
                new UpgradeService(
                        shared.settings.identity(),
                        shared.cluster,
                        stores.level(),
                        shared.consensus,
                        log.proposals(),
                        repair::refusal);
        var events =
                new MaintenanceEvents(
                        environment.events().timeline(),
                        identity,
                        shared.gate::isRecovering,
                        stores.keys()::compactRevision,
                        tenant.maintenance());
        return new NodeServices(
                tenant.member().cluster(),
                tenant.member().maintenance(),
                tenant.member().top(),
                new RecentActivity(events, environment.background()),
                tenant.member().backupReports(),
                new RemoteMembers(
                        log.leadership(), peers, shared.settings.proposals().timeoutMillis()),
                upgrades,
                new RevisionTimes(tenant::revision, environment.nanoTime()));
    }
}
