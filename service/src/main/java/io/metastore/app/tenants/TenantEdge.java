package io.metastore.app.tenants;

import com.google.common.base.Suppliers;
import io.grpc.ServerServiceDefinition;
import io.metastore.connection.ClientConnections;
import io.metastore.connection.ClientPipeline;
import io.metastore.connection.TenantConnections;
import io.metastore.grpc.GrpcMethods;
import io.metastore.grpc.interceptor.CallRules;
import io.metastore.grpc.interceptor.CertificateUsers;
import io.metastore.grpc.transport.GrpcRoute;
import io.metastore.http.gateway.GatewayHandler;
import io.metastore.http.gateway.GatewayMethods;
import io.metastore.node.Tenant;
import io.metastore.node.access.Callers;
import io.metastore.rest.RestRoutes;
import io.metastore.rest.routing.RestHandler;
import io.metastore.watch.WatchHub;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The interfaces of one tenant, for its own clients or for the administrator. Each is built when it
 * is first used, because most tenants use only one. Any thread.
 */
public final class TenantEdge {
    /** The interfaces of "default", from which the others are derived. */
    public record Cluster(
            GrpcMethods grpc,
            CallRules rules,
            CertificateUsers users,
            RestRoutes rest,
            GatewayHandler gateway,
            ClientConnections clients) {}

    final TenantConnections connections;
    private final Cluster cluster;
    private final boolean entered;
    private final CallRules rules;
    private final WatchHub watches;
    private final Supplier<GrpcRoute> grpc;
    private final Supplier<GatewayHandler> gateway;
    private final Supplier<RestHandler> paths;
    private final Supplier<RestHandler> root;

    /**
     * @param entered whether the callers are those of the administrator
     */
    TenantEdge(Cluster cluster, Tenant tenant, Callers callers, boolean entered) {
        this.cluster = cluster;
        this.entered = entered;
        watches = tenant.watches();
        AtomicInteger count = tenant.counts().connections();
        connections =
                new TenantConnections(cluster.clients(), count, tenant.messages(), tenant::name);
        CertificateUsers users =
                entered
                        ? cluster.users()
                        : new CertificateUsers(tenant.record().getAuthoritiesCount() > 0);
        rules = cluster.rules().ofTenant(callers, users);
        tenant.standby().status().onStandby(rules::demoted);
        Supplier<List<ServerServiceDefinition>> methods =
                () -> cluster.grpc().ofTenant(tenant, callers, rules, entered);
        grpc = Suppliers.memoize(() -> cluster.grpc().route(methods.get()));
        gateway =
                Suppliers.memoize(() -> cluster.gateway().with(new GatewayMethods(methods.get())));
        paths = Suppliers.memoize(() -> cluster.rest().ofTenant(tenant, callers, entered).paths());
        root = Suppliers.memoize(() -> cluster.rest().ofTenant(tenant, callers, entered).root());
    }

    boolean isEntered() {
        return entered;
    }

    public void grpc(RoutingContext routing) {
        if (ClientPipeline.isGrpc(routing.request())) {
            grpc.get().handle(routing);
        } else {
            routing.next();
        }
    }

    public GatewayHandler gateway() {
        return gateway.get();
    }

    public void paths(RoutingContext routing) {
        paths.get().handle(routing);
    }

    public void root(RoutingContext routing) {
        root.get().handle(routing);
    }

    /** Sends its clients away as a member does that stops, so that no call fails. */
    void dismiss() {
        // A quiet watcher would go on from its last event, which may be compacted.
        connections.sendAway(
                () -> {
                    watches.tellProgress();
                    rules.sendAway();
                });
    }

    /** Ends its connections and streams. */
    void close() {
        cluster.rules().end(rules);
        connections.close();
    }
}
