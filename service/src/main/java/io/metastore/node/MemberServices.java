package io.metastore.node;

import io.metastore.node.maintenance.BackupReports;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.membership.ClusterService;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.replication.Headers;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.top.TopService;
import java.util.function.LongSupplier;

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
        var timers = new TopService.Timers(environment.timer(), environment.watchdog());
        LongSupplier leader = () -> log.leadership().leader().memberId();
        var top = new TopService(tenant.scope.traffic, node.cluster(), peers, leader, timers);
        var backups = new BackupReports(node.cluster(), peers, environment.nanoTime());
        Headers headers = tenant.headers;
        if (!tenant.isDefault()) {
            MemberServices whole = node.tenant().member();
            var cluster = whole.cluster.ofTenant(headers, () -> tenant.record().getHostsList());
            var maintenance = whole.maintenance.ofTenant(tenant.guards(), headers);
            return new MemberServices(cluster, maintenance, top, backups);
        }
        var cluster = node.membership().service(log.proposals(), log.reads(), headers);
        var maintenance =
                new MaintenanceService(
                        tenant.guards(),
                        node.consensus,
                        log.leadership(),
                        node.cluster(),
                        node.health(),
                        headers);
        return new MemberServices(cluster, maintenance, top, backups);
    }
}
