package io.metastore.rest;

import io.metastore.message.MessageWork;
import io.metastore.node.Node;
import io.metastore.node.access.Callers;
import io.metastore.node.kv.KvService;
import io.metastore.rest.access.AuthenticationResource;
import io.metastore.rest.access.RoleResource;
import io.metastore.rest.access.UserResource;
import io.metastore.rest.browse.BrowseRoutes;
import io.metastore.rest.browse.TimeEndpoints;
import io.metastore.rest.cluster.AlarmResource;
import io.metastore.rest.cluster.BackupReply;
import io.metastore.rest.cluster.MaintenanceResource;
import io.metastore.rest.cluster.MemberResource;
import io.metastore.rest.cluster.RecentResource;
import io.metastore.rest.cluster.SettingsResource;
import io.metastore.rest.cluster.StatusResource;
import io.metastore.rest.cluster.TopResource;
import io.metastore.rest.debug.DebugEndpoints;
import io.metastore.rest.events.EventEndpoints;
import io.metastore.rest.events.EventLimits;
import io.metastore.rest.key.KeyEndpoints;
import io.metastore.rest.key.KeyOperations;
import io.metastore.rest.lease.LeaseEndpoints;
import io.metastore.rest.list.ListEndpoints;
import io.metastore.rest.lock.LockEndpoints;
import io.metastore.rest.reference.OpenApi;
import io.metastore.rest.reference.ProblemPages;
import io.metastore.rest.reference.RootDocument;
import io.metastore.rest.resource.ResourceRoutes;
import io.metastore.rest.resource.Resources;
import io.metastore.rest.routing.BrowserRules;
import io.metastore.rest.routing.RequestObserver;
import io.metastore.rest.routing.RestHandler;
import io.metastore.rest.routing.RestSettings;
import io.metastore.rest.routing.Route;
import io.metastore.rest.routing.RouteTable;
import io.metastore.rest.session.SessionResource;
import io.metastore.rest.store.StoreEndpoints;
import io.metastore.rest.txn.TxnEndpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** All paths of the REST interface. */
public final class RestRoutes {
    /** What Quarkus REST serves. The other routes are in {@link #table}. */
    static final List<Class<?>> RESOURCES =
            List.of(
                    AlarmResource.class,
                    AuthenticationResource.class,
                    MaintenanceResource.class,
                    MemberResource.class,
                    RecentResource.class,
                    RoleResource.class,
                    SessionResource.class,
                    SettingsResource.class,
                    StatusResource.class,
                    TopResource.class,
                    UserResource.class);

    private static final int OK = 200;

    private static final List<String> ROOTS =
            List.of("/kv", "/api/v1", "/store", "/status", "/problems", "/q/openapi");

    private final Node node;
    private final Callers callers;
    private final List<RequestObserver> observers;
    private final RestSettings settings;
    private final MessageWork largeWork;

    /**
     * @param node carries out the requests
     * @param callers tells who sent a request
     * @param observers learn of each request
     * @param largeWork converts large bodies
     */
    public RestRoutes(
            Node node,
            Callers callers,
            List<RequestObserver> observers,
            RestSettings settings,
            MessageWork largeWork) {
        this.largeWork = largeWork;
        this.node = node;
        this.callers = callers;
        this.observers = List.copyOf(observers);
        this.settings = settings;
    }

    /** Answers at the paths of the interface, and passes other requests on. */
    public RestHandler paths() {
        return handler(table(node, settings));
    }

    /** Answers at the paths for thread dumps and recordings, and passes other requests on. */
    public RestHandler debug(boolean enabled) {
        return handler(DebugEndpoints.table(enabled));
    }

    /** Answers every request that it gets. */
    public RestHandler root() {
        return handler(rootTable());
    }

    private RestHandler handler(RouteTable routes) {
        return new RestHandler(
                routes,
                new BrowserRules(settings.corsOrigins(), settings.hosts()),
                callers,
                observers,
                new RestHandler.MemberFacts(
                        settings.requestBytesMax(),
                        settings.certificateUsers(),
                        revision(),
                        largeWork));
    }

    /** A recovering member does not know the revision of the store, and says 0. */
    private LongSupplier revision() {

        return () -> callers.gate().isRecovering() ? 0 : node.tenant().revision();
    }

    static RouteTable table(Node node, RestSettings settings) {
        List<Route> routes = new ArrayList<>();
        routes.addAll(keys(node));
        KvService kv = node.tenant().kv();
        TxnEndpoints txns = new TxnEndpoints(kv, node.tenant().repeatableWrites());
        routes.add(Route.post("/api/v1/batch", txns::batch, "encoding"));
        routes.add(Route.post("/api/v1/txn", txns::txn, "encoding"));
        EventEndpoints events =
                new EventEndpoints(
                        node.tenant().watches(), EventLimits.of(settings.eventStreamsMax()));
        routes.add(Route.get("/api/v1/watch", events::get).taking(KeyParameters.WATCH));
        routes.add(Route.post("/api/v1/watch", events::post));
        LeaseEndpoints leases =
                new LeaseEndpoints(node.tenant().leases(), node.tenant().leasePages());
        routes.add(Route.get("/api/v1/leases", leases::list, "limit", "continue", "keys"));
        routes.add(Route.post("/api/v1/leases", leases::grant));
        routes.add(Route.get("/api/v1/leases/{id}", leases::get, "keys"));
        routes.add(Route.delete("/api/v1/leases/{id}", leases::revoke));
        routes.add(Route.post("/api/v1/leases/{id}/keepalive", leases::keepAlive));
        LockEndpoints locks = new LockEndpoints(node.tenant().locks(), node.tenant().lockPages());
        routes.add(Route.get("/api/v1/locks", locks::list, "name", "name64", "limit", "continue"));
        routes.add(Route.post("/api/v1/locks", locks::lock));
        routes.add(Route.delete("/api/v1/locks/{key}", locks::unlock));
        routes.addAll(BrowseRoutes.of(node.tenant().browsing()));
        new TimeEndpoints(node.tenant().times()).addTo(routes);
        RESOURCES.forEach(resource -> routes.addAll(ResourceRoutes.of(resource)));
        StatusResource status = new StatusResource(node);
        routes.add(
                Route.get("/status", call -> Resources.reply(OK, status.getEnvelopedStatus(call))));
        routes.add(
                Route.get(
                        "/api/v1/backup",
                        call -> BackupReply.get(node.tenant().maintenance().backups(), call)));
        routes.add(Route.get("/problems", ProblemPages::list).opened());
        routes.add(Route.get("/problems/{code}", ProblemPages::get).opened());
        routes.add(Route.get("/q/openapi", OpenApi::get, "format").opened());
        return new RouteTable(ROOTS, routes);
    }

    /**
     * What the interface is, and the same as {@code /store} if that is switched on. For paths
     * without any other handler.
     */
    private RouteTable rootTable() {
        List<Route> routes = new ArrayList<>();
        routes.add(Route.get("/", RootDocument::get).opened());
        if (settings.storeAtRoot()) {
            routes.addAll(store("/{key}", node));
        }
        return new RouteTable(List.of(""), routes);
    }

    private static List<Route> store(String path, Node node) {
        KeyEndpoints keys = keyEndpoints(node, false);
        StoreEndpoints store =
                new StoreEndpoints(keys, new MemberResource(node), node.services().cluster());
        return List.of(
                Route.get(path, keys::get).taking(KeyParameters.READ),
                Route.put(path, keys::put).taking(KeyParameters.PUT),
                Route.post(path, store::add),
                Route.delete(path, store::delete).taking(KeyParameters.DELETE_STORE));
    }

    private static KeyEndpoints keyEndpoints(Node node, boolean json) {
        return new KeyEndpoints(
                new KeyOperations(node.tenant().kv(), node.tenant().leases()),
                node.tenant().watches(),
                json);
    }

    /** A single key stands behind the path, or in a parameter; without one, the path is a list. */
    private static List<Route> keys(Node node) {
        KeyEndpoints raw = keyEndpoints(node, false);
        KeyEndpoints json = keyEndpoints(node, true);
        ListEndpoints lists = new ListEndpoints(node.tenant().browsing(), node.tenant().kv());
        List<Route> routes = new ArrayList<>();
        routes.addAll(keys("/kv/{key}", raw));
        routes.addAll(keys("/api/v1/keys/{key}", json));
        routes.addAll(store("/store/{key}", node));
        routes.addAll(collection("/kv", raw, lists));
        routes.addAll(collection("/api/v1/keys", json, lists));
        return routes;
    }

    private static List<Route> keys(String path, KeyEndpoints keys) {
        return List.of(
                Route.get(path, keys::get).taking(KeyParameters.READ),
                Route.put(path, keys::put).taking(KeyParameters.PUT),
                Route.delete(path, keys::delete).taking(KeyParameters.DELETE));
    }

    private static List<Route> collection(String path, KeyEndpoints keys, ListEndpoints lists) {
        return List.of(
                Route.get(
                                path,
                                call ->
                                        KeyParameters.hasKey(call)
                                                ? keys.get(call)
                                                : lists.get(call))
                        .taking(KeyParameters.READ_ANY),
                Route.put(path, keys::put).taking(KeyParameters.PUT),
                Route.delete(
                                path,
                                call ->
                                        KeyParameters.hasKey(call)
                                                ? keys.delete(call)
                                                : lists.delete(call))
                        .taking(KeyParameters.DELETE_ANY));
    }
}
