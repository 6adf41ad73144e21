package io.metastore.app;

import static io.metastore.settings.HttpFlags.LISTEN_CLIENT_HTTP_URLS;
import static io.metastore.settings.HttpFlags.LISTEN_METRICS_URLS;
import static io.metastore.settings.MemberFlags.LISTEN_CLIENT_URLS;

import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.UnixSocket;
import io.metastore.message.VertxInternals;
import io.metastore.settings.SettingException;
import io.netty.util.AttributeKey;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Serves every address but the first client URL, which the platform serves: on further client URLs
 * the same as there, on those for HTTP no gRPC, on metrics URLs metrics and health alone. Confined
 * to the thread that starts and ends the node.
 */
final class ExtraListeners implements AutoCloseable {
    /** Binding and releasing an address takes milliseconds; whatever takes longer hangs. */
    private static final long PATIENCE_MILLIS = 10_000;

    private static final AttributeKey<Boolean> MONITORING =
            AttributeKey.valueOf(ExtraListeners.class.getName());

    private final Vertx vertx;
    private final NodeConfig.Urls urls;
    private final Function<URI, HttpServerOptions> options;
    private final Handler<HttpServerRequest> clients;
    private final Consumer<Router> health;
    private final List<String> deployments = new ArrayList<>();

    /**
     * @param options makes the options for a server at a URL; the address is given here
     * @param clients answers as the client port does, {@code /metrics} included
     * @param health adds the other routes of metrics URLs
     */
    ExtraListeners(
            Vertx vertx,
            NodeConfig.Urls urls,
            Function<URI, HttpServerOptions> options,
            Handler<HttpServerRequest> clients,
            Consumer<Router> health) {
        this.vertx = vertx;
        this.urls = urls;
        this.options = options;
        this.clients = clients;
        this.health = health;
    }

    /**
     * Listens on all addresses.
     *
     * @throws SettingException naming the first address that cannot be listened on
     */
    void start() {
        List<URI> listenClient = urls.listenClient();
        listen(LISTEN_CLIENT_URLS.name(), listenClient.subList(1, listenClient.size()), clients);
        listen(LISTEN_CLIENT_HTTP_URLS.name(), urls.listenHttp(), SeparateHttp.only(clients));
        listen(LISTEN_METRICS_URLS.name(), urls.listenMetrics(), monitoring());
    }

    /** Whether a request has arrived at a metrics URL. */
    static boolean isMonitoring(HttpServerRequest request) {
        return VertxInternals.channel(request).hasAttr(MONITORING);
    }

    private Handler<HttpServerRequest> monitoring() {
        Router router = Router.router(vertx);
        Handler<HttpServerRequest> metrics = SeparateHttp.only(clients);
        router.route("/metrics").handler(routing -> metrics.handle(routing.request()));
        health.accept(router);
        return request -> {
            // Responses come later, and data that arrives in the meantime must not be lost.
            request.pause();
            VertxInternals.channel(request).attr(MONITORING).set(true);
            router.handle(request);
        };
    }

    private void listen(String setting, List<URI> addresses, Handler<HttpServerRequest> handler) {
        for (URI address : addresses) {
            SocketAddress place = place(address);
            // Instances that ask for the same address share its connections.
            var everywhere =
                    new DeploymentOptions().setInstances(VertxOptions.DEFAULT_EVENT_LOOP_POOL_SIZE);
            try {
                deployments.add(
                        await(
                                vertx.deployVerticle(
                                        () -> new Listener(options.apply(address), place, handler),
                                        everywhere)));
            } catch (CompletionException e) {
                throw new SettingException(
                        "%s: cannot listen on %s: %s"
                                .formatted(setting, address, e.getCause().getMessage()));
            }
        }
    }

    private static SocketAddress place(URI address) {
        return UnixSocket.is(address)
                ? SocketAddress.domainSocketAddress(UnixSocket.path(address))
                : SocketAddress.inetSocketAddress(
                        address.getPort(), address.getHost().replaceAll("[\\[\\]]", ""));
    }

    /** Releases the addresses; connections are closed. */
    @Override
    public void close() {
        deployments.forEach(deployment -> await(vertx.undeploy(deployment)));
        deployments.clear();
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** A server on one event loop, which ends with its deployment. */
    private static final class Listener extends AbstractVerticle {
        private final HttpServerOptions options;
        private final SocketAddress place;
        private final Handler<HttpServerRequest> handler;

        Listener(
                HttpServerOptions options,
                SocketAddress place,
                Handler<HttpServerRequest> handler) {
            this.options = options;
            this.place = place;
            this.handler = handler;
        }

        @Override
        public void start(Promise<Void> started) {
            vertx.createHttpServer(options)
                    .requestHandler(handler)
                    .listen(place)
                    .<Void>mapEmpty()
                    .onComplete(started);
        }
    }
}
