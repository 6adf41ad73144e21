package io.metastore.node;

import io.metastore.node.maintenance.BackupReports;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.membership.ClusterService;
import io.metastore.node.top.TopService;

/**
 * What one tenant asks of the members: their list and status, its traffic and its backups. Any
 * thread.
 */
public record MemberServices(
        ClusterService cluster,
        MaintenanceService maintenance,
        TopService top,
        BackupReports backupReports) {}
