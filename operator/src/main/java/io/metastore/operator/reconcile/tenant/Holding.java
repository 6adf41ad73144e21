package io.metastore.operator.reconcile.tenant;

import io.metastore.api.TenantFacts;
import io.metastore.api.TenantPhase;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.MetaStoreTenant;
import io.metastore.operator.reconcile.tenant.TenantKeeper.Link;
import java.util.List;
import java.util.Optional;

/**
 * What one cluster of a pool has of a tenant.
 *
 * @param cluster empty if there is no such resource
 * @param link empty if it does not respond
 */
record Holding(String name, Optional<MetaStoreCluster> cluster, Optional<Link> link) {
    static Holding at(String name, MetaStoreTenant tenant, TenantKeeper keeper) {
        Optional<MetaStoreCluster> cluster = keeper.cluster(tenant, name);
        try {
            return new Holding(name, cluster, cluster.map(found -> keeper.link(found, tenant)));
        } catch (TenantObstacle silent) {
            return new Holding(name, cluster, Optional.empty());
        }
    }

    boolean isSilent() {
        return link.isEmpty();
    }

    Optional<TenantInfo> info() {
        return link.flatMap(Link::info);
    }

    boolean is(TenantPlace... places) {
        return info().filter(info -> List.of(places).contains(info.getPlace())).isPresent();
    }

    boolean is(TenantPhase phase) {
        return info().filter(info -> TenantPhase.of(info) == phase).isPresent();
    }

    boolean hasTheData() {
        return info().filter(TenantFacts::hasTheData).isPresent();
    }

    /** Whether it comes from a move that began at the source, and that was not undone there. */
    boolean succeeds(Holding source) {
        return info().isPresent() && source.info().map(old -> isAfter(old)).orElse(true);
    }

    private boolean isAfter(TenantInfo old) {
        return old.getClusterId() == info().orElseThrow().getClusterId()
                && old.getGeneration() < info().orElseThrow().getGeneration();
    }
}
