package io.metastore.rest;

import io.metastore.app.reload.FlagSettings;
import io.metastore.node.Node;
import io.metastore.node.settings.SettingsService;
import io.metastore.node.tenancy.TenantService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.resource.Handover;
import io.metastore.rest.resource.Resources;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jboss.jandex.Index;
import org.jboss.resteasy.reactive.server.core.RequestContextFactory;
import org.jboss.resteasy.reactive.server.processor.ResteasyReactiveDeploymentManager;
import org.jboss.resteasy.reactive.server.processor.ResteasyReactiveDeploymentManager.ScanResult;
import org.jboss.resteasy.reactive.server.processor.scanning.AsyncReturnTypeScanner;
import org.jboss.resteasy.reactive.server.spi.DefaultRuntimeConfiguration;
import org.jboss.resteasy.reactive.server.vertx.ResteasyReactiveVertxHandler;
import org.jboss.resteasy.reactive.server.vertx.VertxResteasyReactiveRequestContext;
import org.jboss.resteasy.reactive.spi.BeanFactory;

/** Serves the resources of any member with the engine of Quarkus REST, without CDI. */
final class UnitResources {
    private UnitResources() {}

    static Handler<RoutingContext> serve(Node node) {
        var settings = FlagSettings.withOverrideFile();
        var prepared =
                scan().prepare(
                                UnitResources.class.getClassLoader(),
                                name -> bean(name, node, settings));
        try {
            prepared.addScannedSerializers();
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
        var limits =
                new DefaultRuntimeConfiguration(
                        Duration.ofMinutes(1),
                        true,
                        "",
                        List.of(),
                        StandardCharsets.UTF_8,
                        OptionalLong.empty(),
                        0,
                        0);
        RequestContextFactory contexts =
                (deployment, routing, setup, handlers, aborts) ->
                        new VertxResteasyReactiveRequestContext(
                                deployment,
                                (RoutingContext) routing,
                                setup,
                                handlers,
                                aborts,
                                null) {
                            @Override
                            public <T> T unwrap(Class<T> type) {
                                return type == Call.class
                                        ? type.cast(Handover.of(context).call())
                                        : super.unwrap(type);
                            }
                        };
        var application = prepared.createApplication(limits, contexts, Runnable::run);
        return new ResteasyReactiveVertxHandler(routing -> {}, application.getInitialHandler());
    }

    private static ScanResult scan() {
        List<Class<?>> classes = new ArrayList<>(RestRoutes.RESOURCES);
        classes.addAll(List.of(Handover.class.getClasses()));
        try {
            return ResteasyReactiveDeploymentManager.start(Index.of(classes))
                    .setApplicationPath(Resources.ROOT)
                    .addMethodScanner(new AsyncReturnTypeScanner())
                    .scan();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static BeanFactory<Object> bean(String name, Node node, SettingsService settings) {
        return () ->
                new BeanFactory.BeanInstance<>() {
                    @Override
                    public Object getInstance() {
                        try {
                            var constructor = Class.forName(name).getConstructors()[0];
                            return constructor.newInstance(
                                    Stream.of(constructor.getParameterTypes())
                                            .map(
                                                    type ->
                                                            type == Node.class
                                                                    ? node
                                                                    : type == TenantService.class
                                                                            ? RestFixture.tenants(
                                                                                    node)
                                                                            : settings)
                                            .toArray());
                        } catch (ReflectiveOperationException e) {
                            throw new IllegalStateException(e);
                        }
                    }

                    @Override
                    public void close() {}
                };
    }
}
