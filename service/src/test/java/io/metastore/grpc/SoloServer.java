package io.metastore.grpc;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptor;
import io.metastore.app.reload.FlagSettings;
import io.metastore.grpc.interceptor.CallRules;
import io.metastore.grpc.interceptor.CertificateUsers;
import io.metastore.grpc.transport.GrpcRoute;
import io.metastore.message.MessageWork;
import io.metastore.node.Node;
import io.metastore.node.NodeServices;
import io.metastore.node.SoloMember;
import io.metastore.node.access.Callers;
import io.metastore.node.kv.AmpleMemory;
import io.quarkus.grpc.ExceptionHandler;
import io.quarkus.grpc.ExceptionHandlerProvider;
import io.quarkus.grpc.stubs.ServerCalls;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.lang.reflect.Field;
import java.util.List;

/** A member without a disk that clients reach over gRPC. It starts in milliseconds. */
public final class SoloServer implements AutoCloseable {
    private static final int MESSAGE_BYTES_MAX = 4 << 20;

    // Mutiny services ask Quarkus' container how to report a failure, and these tests have none.
    static {
        try {
            Field provider = ServerCalls.class.getDeclaredField("ehp");
            provider.setAccessible(true);
            provider.set(
                    null,
                    new ExceptionHandlerProvider() {
                        @Override
                        public <Q, A> ExceptionHandler<Q, A> createHandler(
                                ServerCall.Listener<Q> listener,
                                ServerCall<Q, A> call,
                                Metadata headers) {
                            throw new UnsupportedOperationException(
                                    "only Quarkus' own server asks for this");
                        }
                    });
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Quarkus reports the failures of services in another way", e);
        }
    }

    private final SoloMember member;
    private final Vertx vertx = Vertx.vertx();
    private final HttpServer server;

    public SoloServer() throws Exception {
        this(new SoloMember());
    }

    /** Closes the member when it is closed. */
    public SoloServer(SoloMember member) {
        this.member = member;
        Router router = Router.router(vertx);
        router.route()
                .handler(
                        new GrpcRoute(
                                services(member.node()),
                                List.of(credentials(member.node())),
                                MESSAGE_BYTES_MAX,
                                new MessageWork(AmpleMemory::open)));
        server =
                GrpcFixture.await(
                        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"));
    }

    /** What the member serves to clients. */
    static List<BindableService> services(Node node) {
        NodeServices parts = node.services();
        Calls calls = new Calls(parts.callers());
        return List.of(
                new KvGrpcService(calls, parts.kv(), parts.compactions()),
                new AdminGrpcService(
                        calls,
                        parts.upgrades(),
                        parts.times(),
                        parts.browsing(),
                        parts.top(),
                        parts.space(),
                        parts.standby(),
                        parts.backupReports()),
                new SettingsGrpcService(calls, FlagSettings.service()),
                new AuthGrpcService(
                        calls, node.authentication().service(), node.authentication().signIn()),
                new ClusterGrpcService(calls, parts.cluster()),
                new LeaseGrpcService(calls, parts.leases()),
                new WatchGrpcService(calls, node.watches()),
                new LockGrpcService(calls, parts.locks()),
                new ElectionGrpcService(calls, parts.elections()),
                new MaintenanceGrpcService(
                        calls,
                        parts.maintenance(),
                        node.maintenance(),
                        node.membership().transfer()));
    }

    static ServerInterceptor credentials(Node node) {
        Callers callers = node.services().callers();
        var rules =
                new CallRules(
                        () -> true,
                        callers::wantOrigins,
                        new CertificateUsers(false),
                        callers.gate()::standby);
        node.services().standby().status().onStandby(rules::demoted);
        return rules;
    }

    public String endpoint() {
        return "127.0.0.1:" + server.actualPort();
    }

    @Override
    public void close() {
        GrpcFixture.await(vertx.close());
        member.close();
    }
}
