package io.metastore.app;

import io.metastore.node.Node;
import io.metastore.node.access.Callers;
import io.metastore.node.auth.AuthService;
import io.metastore.node.auth.SignIn;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.browse.TimeService;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.kv.KvService;
import io.metastore.node.kv.MessageMemory;
import io.metastore.node.kv.RepeatableWrites;
import io.metastore.node.lease.LeaseService;
import io.metastore.node.lock.ElectionService;
import io.metastore.node.lock.LockService;
import io.metastore.node.maintenance.BackupReports;
import io.metastore.node.maintenance.CompactionService;
import io.metastore.node.maintenance.Maintenance;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.membership.ClusterService;
import io.metastore.node.membership.LeadershipTransfer;
import io.metastore.node.raftkv.NodeFacts;
import io.metastore.node.raftkv.RaftKvService;
import io.metastore.node.replication.Leadership;
import io.metastore.node.standby.StandbyService;
import io.metastore.node.top.SpaceService;
import io.metastore.node.top.TopService;
import io.metastore.node.upgrade.UpgradeService;
import io.metastore.watch.WatchHub;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Makes beans of the node's services and of the parts that others measure or stop. */
@Singleton
final class ServiceProducer {
    @Produces
    @Singleton
    MessageMemory messages(Node node) {
        return node.messages();
    }

    @Produces
    @Singleton
    KvService kv(Node node) {
        return node.services().kv();
    }

    @Produces
    @Singleton
    RepeatableWrites repeatableWrites(Node node) {
        return node.services().repeatableWrites();
    }

    @Produces
    @Singleton
    RaftKvService raftKv(
            KvService kv,
            RepeatableWrites writes,
            BrowseService browsing,
            ClusterService cluster,
            MaintenanceService maintenance) {
        return new RaftKvService(kv, writes, browsing, new NodeFacts(cluster, maintenance));
    }

    @Produces
    @Singleton
    BrowseService browsing(Node node) {
        return node.services().browsing();
    }

    @Produces
    @Singleton
    BackupReports backupReports(Node node) {
        return node.services().backupReports();
    }

    @Produces
    @Singleton
    TopService top(Node node) {
        return node.services().top();
    }

    @Produces
    @Singleton
    SpaceService space(Node node) {
        return node.services().space();
    }

    @Produces
    @Singleton
    TimeService times(Node node) {
        return node.services().times();
    }

    @Produces
    @Singleton
    UpgradeService upgrades(Node node) {
        return node.services().upgrades();
    }

    @Produces
    @Singleton
    StandbyService standby(Node node) {
        return node.services().standby();
    }

    @Produces
    @Singleton
    LeaseService leases(Node node) {
        return node.services().leases();
    }

    @Produces
    @Singleton
    LockService locks(Node node) {
        return node.services().locks();
    }

    @Produces
    @Singleton
    ElectionService elections(Node node) {
        return node.services().elections();
    }

    @Produces
    @Singleton
    ClusterService cluster(Node node) {
        return node.services().cluster();
    }

    @Produces
    @Singleton
    LeadershipTransfer leadershipTransfer(Node node) {
        return node.membership().transfer();
    }

    @Produces
    @Singleton
    MaintenanceService maintenance(Node node) {
        return node.services().maintenance();
    }

    @Produces
    @Singleton
    CompactionService compactions(Node node) {
        return node.services().compactions();
    }

    @Produces
    @Singleton
    Maintenance maintenanceTasks(Node node) {
        return node.maintenance();
    }

    @Produces
    @Singleton
    Callers callers(Node node) {
        return node.services().callers();
    }

    @Produces
    @Singleton
    SignIn signIn(Node node) {
        return node.authentication().signIn();
    }

    @Produces
    @Singleton
    AuthService users(Node node) {
        return node.authentication().service();
    }

    @Produces
    @Singleton
    WatchHub watches(Node node) {
        return node.watches();
    }

    @Produces
    @Singleton
    MemberHealth memberHealth(Node node) {
        return node.health();
    }

    @Produces
    @Singleton
    Leadership leadership(Node node) {
        return node.leadership();
    }
}
