package io.metastore.copy.simulation;

import io.metastore.api.TenantNames;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.feed.Obstacles;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the clients of a cluster find: each tenant that serves, also "default", by its name. */
record Picture(Map<String, Part> tenants) {
    record Part(long id, State state, List<String> hosts) {}

    /** For a standby, what a failover opens. */
    static Picture of(Cluster cluster) {
        Map<String, Part> tenants = new TreeMap<>();
        tenants.put(TenantNames.DEFAULT, part(cluster));
        cluster.tenants.forEach(
                (name, tenant) -> {
                    StandbyState state = tenant.status().getState();
                    if (state.getMode() != Mode.LOADING && !Obstacles.hasEnded(state)) {
                        tenants.put(name, part(tenant));
                    }
                });
        return new Picture(tenants);
    }

    private static Part part(Cluster tenant) {
        StandbyState state = tenant.status().getState();
        long id = state.getMode() == Mode.PRIMARY ? tenant.id : state.getPrimaryClusterId();
        return new Part(
                id, State.of(tenant.leader().stores), tenant.settings.getHosts().getValuesList());
    }

    Picture without(Collection<String> names) {
        Map<String, Part> rest = new TreeMap<>(tenants);
        names.forEach(rest::remove);
        return new Picture(rest);
    }
}
