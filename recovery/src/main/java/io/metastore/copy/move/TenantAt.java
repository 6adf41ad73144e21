package io.metastore.copy.move;

import io.grpc.Status;
import io.metastore.api.TenantPhase;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.tenant.GetTenantRequest;
import io.metastore.api.tenant.ListRepeatableWritesRequest;
import io.metastore.api.tenant.ListRepeatableWritesResponse;
import io.metastore.api.tenant.PlaceTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.api.tenant.TenantsGrpc;
import io.metastore.copy.ClusterClient;
import io.metastore.text.ExplainedFailure;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One tenant in one cluster of a pool, as its administrator sees it. Used by one thread. */
final class TenantAt implements AutoCloseable {
    static final String ELSEWHERE = "another server responds";

    /** Longer than an election. */
    private static final long PERSIST_MILLIS = 15_000;

    private static final long RETRY_MILLIS = 100;

    final String cluster;
    final ClusterClient inside;
    private final Clusters pool;
    private final String name;
    private final ClusterClient site;

    TenantAt(Clusters pool, String cluster, String name) {
        this.pool = pool;
        this.cluster = cluster;
        this.name = name;
        site = pool.site(cluster);
        inside = site.inTenant(name);
    }

    /** Null if the cluster has no such tenant. */
    @Nullable TenantInfo find() {
        try {
            return read();
        } catch (ExplainedFailure e) {
            if (Status.fromThrowable(e).getCode() == Status.Code.NOT_FOUND) {
                return null;
            }
            throw e;
        }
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

    /**
     * Adds an empty copy of a tenant, unless a lost response or another command has hidden that.
     */
    void add(TenantInfo source, String sourceCluster, boolean overcommit) {
        var copy =
                step(source)
                        .setPlace(TenantPlace.COPYING)
                        .setGeneration(source.getGeneration() + 1)
                        .setOtherCluster(sourceCluster)
                        .setSettings(source.getSettings());
        try {
            var _ = send(copy.setOvercommit(overcommit));
        } catch (ExplainedFailure e) {
            TenantInfo found = find();
            if (found == null || found.getGeneration() != copy.getGeneration()) {
                throw e;
            }
        }
    }

    private TenantInfo send(PlaceTenantRequest.Builder step) {
        return site.call(TenantsGrpc.getPlaceTenantMethod(), step.build()).getTenant();
    }

    /** Returns why a new client does not reach this place by a host name; empty if it does. */
    String knock(String host) {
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
                : send(step(seen).setPlace(place).setGeneration(generation).setOtherCluster(other));
    }

    /** Ends the move at its target, with at least this generation. */
    TenantInfo settle(long generation) {
        TenantInfo seen = read();
        return TenantPhase.of(seen).is(TenantPhase.ARRIVED, TenantPhase.SERVING)
                ? place(seen, TenantPlace.HERE, Math.max(seen.getGeneration(), generation), "")
                : seen;
    }

    /** Ends the move at its source, unless that has happened. */
    boolean leave(TenantInfo arrived, String to) {
        TenantInfo seen = find();
        if (seen == null
                || seen.getGeneration() >= arrived.getGeneration()
                || !TenantPhase.of(seen).isHome()) {
            return false;
        }
        if (TenantPhase.of(seen) == TenantPhase.LEAVING) {
            // Release 0.4.0 restores a source that had yielded as a primary.
            inside.changeMode(ClusterClient.change(Action.YIELD, inside.status()).setPrimary(to));
        }
        var _ = place(seen, TenantPlace.GONE, seen.getGeneration(), to);
        return true;
    }

    /** Removes a copy, unless it is gone or belongs to a later move. */
    void discardBelow(long generation) {
        var _ =
                persist(
                        () -> {
                            TenantInfo seen = find();
                            boolean meant = seen != null && seen.getGeneration() < generation;
                            return seen != null && meant
                                    ? send(step(seen).setDiscard(true))
                                    : TenantInfo.getDefaultInstance();
                        });
    }

    void set(TenantSettings settings) {
        var request =
                SetTenantRequest.newBuilder()
                        .setName(name)
                        .setSettings(settings)
                        .setOvercommit(true);
        var _ = site.call(TenantsGrpc.getSetTenantMethod(), request.build());
    }

    ListRepeatableWritesResponse repeatableWrites(long from) {
        return site.call(
                TenantsGrpc.getListRepeatableWritesMethod(),
                ListRepeatableWritesRequest.newBuilder().setName(name).setFrom(from).build());
    }

    /** Repeats steps that begin by reading, until the cluster has a leader again. */
    <T> T persist(Supplier<T> steps) {
        long endMillis = site.platform().steadyMillis() + PERSIST_MILLIS;
        while (true) {
            try {
                return steps.get();
            } catch (ExplainedFailure e) {
                if (e instanceof Switch.GivenUp
                        || Status.fromThrowable(e).getCode() == Status.Code.NOT_FOUND
                        || site.platform().steadyMillis() > endMillis) {
                    throw e;
                }
                site.platform().sleep(RETRY_MILLIS);
            }
        }
    }

    @Override
    public void close() {
        inside.close();
        site.close();
    }
}
