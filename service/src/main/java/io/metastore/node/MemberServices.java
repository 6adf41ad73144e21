package io.metastore.node;

import io.metastore.node.maintenance.BackupReports;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.membership.ClusterService;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.top.TopService;

/**
 * What one tenant asks of the members: their list and status, its traffic and its backups. Any
 * thread.
 */
public record MemberServices(
        ClusterService cluster,
        MaintenanceService maintenance,
        TopService top,
        BackupReports backupReports) {

    static MemberServices of(Node node, Tenant tenant, NodeEnvironment environment) {
        Replication log = node.replication;
        var peers = new PeerRequestSender(node.consensus, tenant.number());
        return new MemberServices(
                tenant.isDefault()
                        ? node.membership().service(log.proposals(), log.reads(), tenant.headers)
                        : node.tenant()
                                .member()
                                .cluster()
                                .ofTenant(tenant.headers, () -> tenant.record().getHostsList()),
                tenant.isDefault()
                        ? new MaintenanceService(
                                tenant.guards(),
                                node.consensus,
                                log.leadership(),
                                node.cluster(),
                                node.health(),
                                tenant.headers)
                        : node.tenant()
                                .member()
                                .maintenance()
                                .ofTenant(tenant.guards(), tenant.headers),
                new TopService(
                        tenant.scope.traffic,
                        node.cluster(),
                        peers,
                        () -> log.leadership().leader().memberId(),
                        new TopService.Timers(environment.timer(), environment.watchdog())),
                new BackupReports(node.cluster(), peers, environment.nanoTime()));
    }
}
