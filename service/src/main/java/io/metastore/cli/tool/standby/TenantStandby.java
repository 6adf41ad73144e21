package io.metastore.cli.tool.standby;

import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantResponse;
import io.metastore.api.tenant.TenantsGrpc;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.tool.agent.AgentOptions;
import io.metastore.copy.AgentLog;
import io.metastore.copy.EachTenant;
import io.metastore.copy.Health;
import io.metastore.copy.Site;
import io.metastore.copy.follower.Follower;
import io.metastore.copy.follower.FollowerStatus;
import io.metastore.disk.DirectoryTree;
import io.metastore.text.ExplainedFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Follows one tenant of the source, in the process that follows its cluster. */
final class TenantStandby implements EachTenant.Job {
    private final Sites cluster;
    private final Sites sites;
    private final Arguments flags;
    private final Path work;
    private final AgentLog log;
    private final FollowerStatus status;
    private volatile TenantInfo source;

    TenantStandby(Sites cluster, TenantInfo source, Invocation call, Path work) {
        this.cluster = cluster;
        this.source = source;
        this.work = work;
        flags = call.arguments();
        sites = cluster.inTenant(source.getName());
        log = AgentOptions.log(sites.source(), call.console(), source.getName());
        status =
                new FollowerStatus(
                        sites.source().host(), log, new AgentOptions(flags).spoolBytes());
    }

    @Override
    public Health status() {
        return status;
    }

    @Override
    public Site source() {
        return sites.source();
    }

    @Override
    public void run() throws IOException {
        Path room = Files.createTempDirectory(work, "tenant");
        try (sites;
                var backup = new FollowCommand.OpenedBackup(flags, source.getName())) {
            if (exists() && hasTakenOver()) {
                log.log(sites.target() + " is the primary");
                return;
            }
            define(source);
            follow(new Follower(sites.source(), sites.target(), backup, room, status));
        } finally {
            DirectoryTree.delete(room);
        }
    }

    /**
     * Fails if the tenant of that name is in use, because it must keep its hosts and authorities.
     */
    private boolean hasTakenOver() {
        StandbyStatusResponse status = sites.target().status();
        StandbyState state = status.getState();
        if (state.getMode() != StandbyState.Mode.PRIMARY
                || (state.getEpoch() == 0 && status.getRevision() <= 1)) {
            return false;
        }
        if (!state.hasPromotion() || state.getPrimaryClusterId() != source.getClusterId()) {
            throw new ExplainedFailure(
                    "%s has a tenant of that name that has been used. Only an empty one can become a standby"
                            .formatted(sites.target()));
        }
        return true;
    }

    private static void follow(Follower follower) {
        String remedy =
                "remove it from the standby with metastore tenant remove, and it is copied again";
        follower.intoTenant();
        boolean promoted;
        try {
            promoted = follower.run();
        } catch (ExplainedFailure e) {
            throw new ExplainedFailure(
                    "%s. If it has been restored at the source, %s"
                            .formatted(e.getMessage(), remedy),
                    e);
        }
        if (!promoted) {
            throw new ExplainedFailure(remedy);
        }
    }

    private boolean exists() {
        try (Site target = cluster.target().another()) {
            return target.tenants(true).stream()
                    .anyMatch(tenant -> tenant.getName().equals(source.getName()));
        }
    }

    @Override
    public void seen(TenantInfo now) {
        if (!now.getSettings().equals(source.getSettings())) {
            try {
                define(now);
                source = now;
            } catch (ExplainedFailure e) {
                log.failed("copy the settings", e);
            }
        }
    }

    /**
     * Gives the standby the tenant with the same settings. The first copy replaces the password.
     */
    private void define(TenantInfo wanted) {
        String name = wanted.getName();
        try (Site target = cluster.target().another()) {
            TenantResponse defined =
                    exists()
                            ? target.call(
                                    TenantsGrpc.getSetTenantMethod(),
                                    SetTenantRequest.newBuilder()
                                            .setName(name)
                                            .setSettings(wanted.getSettings())
                                            .setOvercommit(true)
                                            .build())
                            : target.call(
                                    TenantsGrpc.getAddTenantMethod(),
                                    AddTenantRequest.newBuilder()
                                            .setName(name)
                                            .setSettings(wanted.getSettings())
                                            .setRootPassword(UUID.randomUUID().toString())
                                            .setOvercommit(true)
                                            .build());
            defined.getWarningsList().forEach(warning -> log.log("warning: " + warning));
        }
    }
}
