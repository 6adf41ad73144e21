package io.metastore.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.http.HttpFixture;
import io.metastore.message.MessageWork;
import io.metastore.node.Node;
import io.metastore.node.SoloMember;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.node.tenancy.TenantService;
import io.metastore.node.tenancy.TenantTrust;
import io.metastore.rest.routing.BrowserRules;
import io.metastore.rest.routing.RestHandler;
import io.metastore.rest.routing.RestSettings;
import io.metastore.rest.routing.Route;
import io.metastore.rest.routing.RouteTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A member with the REST interface on a free port, shared by the tests of a class. */
public final class RestFixture implements BeforeAllCallback, AfterAllCallback {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PATIENCE_MILLIS = 120_000;

    private static final RestSettings SETTINGS =
            new RestSettings(
                    Set.of("*", "https://friend.example"),
                    Set.of("*", "meta.example"),
                    false,
                    SoloMember.REQUEST_BYTES_MAX,
                    () -> 1_000,
                    true);

    private static final MessageWork WORK = new MessageWork(AmpleMemory::open);

    private SoloMember member;
    private RestRoutes routes;
    private HttpFixture http;

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        start(new SoloMember());
    }

    /** For a test that needs a member of its own. {@link #stop} closes it. */
    void start(SoloMember started) throws Exception {
        member = started;
        Node node = member.node();
        routes = new RestRoutes(node, node.tenant().callers(), List.of(), SETTINGS, WORK);
        http =
                new HttpFixture(
                        router -> {
                            router.route().handler(routes.paths());
                            router.route("/debug/*").handler(routes.debug(true));
                            router.route("/api/v1/*").handler(UnitResources.serve(node));
                            router.route().handler(routes.root());
                        });
    }

    @Override
    public void afterAll(ExtensionContext context) {
        stop();
    }

    void stop() {
        http.close();
        member.close();
    }

    /** Serves a single route, which need not be one of the program, with the rules of all. */
    public static HttpFixture serve(Node node, Route route) throws Exception {
        var handler =
                new RestHandler(
                        new RouteTable(List.of(route.template()), List.of(route)),
                        new BrowserRules(Set.of(), Set.of()),
                        any -> new RestHandler.Scope(node.tenant(), node.tenant().callers()),
                        List.of(),
                        new RestHandler.MemberFacts(1, false, () -> 1, WORK));
        return new HttpFixture(router -> router.route().handler(handler));
    }

    /** Adds a tenant without users, and serves its routes on another port. */
    public HttpFixture serveTenant(String name) throws Exception {
        var request = AddTenantRequest.newBuilder().setName(name).setOvercommit(true);
        request.getSettingsBuilder().setOpen(true).getHostsBuilder().addValues(name + ".example");
        tenants(node())
                .add(request.build(), Caller.ofMember(Runnable::run))
                .toCompletableFuture()
                .join();
        Tenant tenant =
                node().tenants().all().stream()
                        .filter(one -> one.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        RestRoutes own = routes.ofTenant(tenant, tenant.callers(), false);
        return new HttpFixture(router -> router.route().handler(own.paths()));
    }

    public Node node() {
        return member.node();
    }

    RestRoutes ofDefault() {
        return routes;
    }

    /** All routes but those at the root. */
    public List<Route> routes() {
        return RestRoutes.table(member.node(), member.node().tenant(), SETTINGS).routes();
    }

    public HttpFixture http() {
        return http;
    }

    /**
     * Sends a request with a text as its body.
     *
     * @param headers names and values in turn
     */
    public HttpResponse<String> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                http.request(path)
                        .method(
                                method,
                                body.isEmpty()
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build());
    }

    public HttpResponse<String> get(String path, String... headers)
            throws IOException, InterruptedException {
        return send("GET", path, "", headers);
    }

    public HttpResponse<String> put(String path, String body, String... headers)
            throws IOException, InterruptedException {
        return send("PUT", path, body, headers);
    }

    /** Sends JSON. */
    public HttpResponse<String> json(String method, String path, String body)
            throws IOException, InterruptedException {
        return send(method, path, body, "Content-Type", "application/json");
    }

    public static JsonNode json(HttpResponse<String> response) throws IOException {
        return JSON.readTree(response.body());
    }

    /** The answer to a request whose first line and headers are exactly as given. */
    public String raw(String head) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), http.port())) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream()
                    .write((head + "\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    /** That of a member without TLS. */
    public static TenantService tenants(Node node) {
        return new TenantService(
                node, new TenantTrust(node, Optional.empty(), Optional.empty(), List.of()));
    }
}
