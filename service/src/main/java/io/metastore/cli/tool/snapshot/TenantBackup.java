package io.metastore.cli.tool.snapshot;

import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.agent.AgentOptions;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.connection.MemberDialer;
import io.metastore.continuous.Location;
import io.metastore.continuous.Shelf;
import io.metastore.continuous.TenantLocations;
import io.metastore.copy.EachTenant;
import io.metastore.copy.Health;
import io.metastore.copy.Site;
import io.metastore.copy.SystemHost;
import io.metastore.copy.agent.AgentSettings;
import io.metastore.copy.agent.AgentStatus;
import io.metastore.copy.agent.BackupAgent;
import io.metastore.copy.agent.Reporter;
import io.metastore.disk.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The continuous backup of one tenant, in the process that backs up its cluster. */
final class TenantBackup implements EachTenant.Job {
    /** What all tenants share. */
    record Cluster(
            ConnectionOptions connection,
            Console console,
            LocationOptions options,
            String location,
            AgentSettings settings,
            Path work) {}

    private final Cluster cluster;
    private final String tenant;
    private final Site site;
    private final AgentStatus status;
    private volatile @Nullable BackupAgent agent;

    TenantBackup(Cluster cluster, String tenant) {
        this.cluster = cluster;
        this.tenant = tenant;
        site = new Site(new SystemHost(), MemberDialer.of(cluster.connection().inTenant(tenant)));
        status =
                new AgentStatus(
                        site.host(),
                        AgentOptions.log(site, cluster.console(), tenant),
                        cluster.settings());
    }

    @Override
    public Health status() {
        return status;
    }

    @Override
    public Site source() {
        return site;
    }

    @Override
    public void run() throws IOException {

        String location = TenantLocations.of(cluster.location(), tenant);
        Path work = Files.createTempDirectory(cluster.work(), "tenant");
        try (site;
                Shelf shelf = cluster.options().shelf(location)) {
            Location opened = Location.create(shelf, cluster.options().key());
            try (var unused = new Reporter(site, opened, location, status)) {
                var created = new BackupAgent(site, opened, cluster.settings(), status, work);
                agent = created;
                created.run();
            }
        } finally {
            DirectoryTree.delete(work);
        }
    }

    @Override
    public boolean drain() {
        BackupAgent running = agent;
        if (running != null) {
            running.stop();
        }
        return running != null;
    }
}
