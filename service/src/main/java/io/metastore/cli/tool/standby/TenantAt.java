package io.metastore.cli.tool.standby;

import io.metastore.api.tenant.GetTenantRequest;
import io.metastore.api.tenant.ListRepeatableWritesRequest;
import io.metastore.api.tenant.ListRepeatableWritesResponse;
import io.metastore.api.tenant.PlaceTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.api.tenant.TenantsGrpc;
import io.metastore.cli.tool.agent.Members;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.pool.Pool;
import io.metastore.copy.Site;
import io.metastore.text.ExplainedFailure;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.util.function.Supplier;

/** One tenant in one cluster of a pool, as its administrator sees it. Used by one thread. */
final class TenantAt implements AutoCloseable {
    static final String ELSEWHERE = "another server responds";

    /** Longer than an election. */
    private static final long PERSIST_MILLIS = 15_000;

    private static final long RETRY_MILLIS = 100;

    final String cluster;
    final ConnectionOptions inside;
    private final String name;
    private final Site site;

    TenantAt(Pool pool, String cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        inside = pool.options(cluster).inTenant(name);
        site = Members.site(pool.options(cluster));
    }

    TenantInfo read() {
        return site.call(
                        TenantsGrpc.getGetTenantMethod(),
                        GetTenantRequest.newBuilder().setName(name).build())
                .getTenant();
    }

    private static PlaceTenantRequest.Builder step(TenantInfo seen) {
        return PlaceTenantRequest.newBuilder()
                .setName(seen.getName())
                .setClusterId(seen.getClusterId())
                .setExpectedPlace(seen.getPlace())
                .setExpectedGeneration(seen.getGeneration());
    }

    /** Adds an empty copy of a tenant. */
    void add(TenantInfo source, String sourceCluster, boolean overcommit) {
        var unused =
                site.call(
                        TenantsGrpc.getPlaceTenantMethod(),
                        step(source)
                                .setPlace(TenantPlace.COPYING)
                                .setGeneration(source.getGeneration() + 1)
                                .setOtherCluster(sourceCluster)
                                .setSettings(source.getSettings())
                                .setOvercommit(overcommit)
                                .build());
    }

    /** Returns why a new client does not reach this place by a host name; empty if it does. */
    String knock(Pool pool, String host) {
        long before = read().getLoad().getArrivals();
        try {
            pool.knock(host);
        } catch (IOException e) {
            return Reasons.of(e);
        }
        return read().getLoad().getArrivals() > before ? "" : ELSEWHERE;
    }

    /** Takes effect only if the tenant is still as it was seen. */
    TenantInfo place(TenantInfo seen, TenantPlace place, long generation, String other) {
        return seen.getPlace() == place && seen.getGeneration() >= generation
                ? seen
                : site.call(
                                TenantsGrpc.getPlaceTenantMethod(),
                                step(seen)
                                        .setPlace(place)
                                        .setGeneration(generation)
                                        .setOtherCluster(other)
                                        .build())
                        .getTenant();
    }

    void discard(TenantInfo seen) {
        var unused =
                site.call(TenantsGrpc.getPlaceTenantMethod(), step(seen).setDiscard(true).build());
    }

    void set(TenantSettings settings) {
        var unused =
                site.call(
                        TenantsGrpc.getSetTenantMethod(),
                        SetTenantRequest.newBuilder()
                                .setName(name)
                                .setSettings(settings)
                                .setOvercommit(true)
                                .build());
    }

    ListRepeatableWritesResponse repeatableWrites(long from) {
        return site.call(
                TenantsGrpc.getListRepeatableWritesMethod(),
                ListRepeatableWritesRequest.newBuilder().setName(name).setFrom(from).build());
    }

    /** Repeats steps that begin by reading, until the cluster has a leader again. */
    <T> T persist(Supplier<T> steps) {
        long endMillis = site.host().steadyMillis() + PERSIST_MILLIS;
        while (true) {
            try {
                return steps.get();
            } catch (ExplainedFailure e) {
                if (site.host().steadyMillis() > endMillis) {
                    throw e;
                }
                site.host().sleep(RETRY_MILLIS);
            }
        }
    }

    void pause(long millis) {
        site.host().sleep(millis);
    }

    @Override
    public void close() {
        site.close();
    }
}
