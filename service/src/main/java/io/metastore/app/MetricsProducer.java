package io.metastore.app;

import io.metastore.app.metrics.AccessMetrics;
import io.metastore.app.metrics.BrowseMetrics;
import io.metastore.app.metrics.ConnectionMetrics;
import io.metastore.app.metrics.ConsensusMetrics;
import io.metastore.app.metrics.FigureSampler;
import io.metastore.app.metrics.LockMetrics;
import io.metastore.app.metrics.NodeCollector;
import io.metastore.app.metrics.NodeHistograms;
import io.metastore.app.metrics.NodeMetrics;
import io.metastore.app.metrics.ProcessVitals;
import io.metastore.app.metrics.SpaceMetrics;
import io.metastore.app.metrics.StandbyMetrics;
import io.metastore.connection.ClientConnections;
import io.metastore.log.AuditLog;
import io.metastore.node.Node;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.kv.RepeatableWrites;
import io.metastore.node.top.SpaceService;
import io.metastore.node.top.TopService;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Makes what is measured. */
@SuppressWarnings("deprecation") // The platform brings the registry of the former library.
@Singleton
final class MetricsProducer {
    @Produces
    @Singleton
    NodeHistograms histograms(PrometheusMeterRegistry registry) {
        return new NodeHistograms(registry);
    }

    @Produces
    @Singleton
    ConsensusMetrics consensusMetrics(PrometheusMeterRegistry registry, NodeHistograms histograms) {
        return new ConsensusMetrics(registry, histograms);
    }

    /** Registers the metrics of the node, which no other bean requests. */
    void start(
            @Observes StartupEvent event,
            NodeMetrics metrics,
            SpaceMetrics space,
            ConnectionMetrics connections,
            LockMetrics locks,
            StandbyMetrics standby,
            AccessMetrics access,
            BrowseMetrics browsing,
            PrometheusMeterRegistry registry,
            Node node) {
        new NodeCollector(
                        node.identity().memberId(),
                        node.stats().times(),
                        node.membership()::peerStats)
                .scrapedWith(registry);
    }

    /** The writes that a member applies again while it reads its log are no load. */
    void recordActivity(
            @Observes StartupEvent event,
            Node node,
            NodeHistograms histograms,
            ClientConnections clients) {
        node.services().top().measureVitalsWith(ProcessVitals.of(histograms, node.health()));
        node.ready()
                .thenRun(
                        () ->
                                node.services()
                                        .recent()
                                        .start(new FigureSampler(node, histograms, clients::open)));
    }

    @Produces
    @Singleton
    ConnectionMetrics connectionMetrics(
            PrometheusMeterRegistry registry, ClientConnections clients) {
        return new ConnectionMetrics(registry, clients);
    }

    @Produces
    @Singleton
    SpaceMetrics spaceMetrics(PrometheusMeterRegistry registry, Node node) {
        return new SpaceMetrics(registry, node);
    }

    @Produces
    @Singleton
    LockMetrics lockMetrics(PrometheusMeterRegistry registry, Node node) {
        return new LockMetrics(registry, node.lockWaiters());
    }

    @Produces
    @Singleton
    StandbyMetrics standbyMetrics(PrometheusMeterRegistry registry, Node node) {
        return new StandbyMetrics(registry, node.services().standby().status());
    }

    @Produces
    @Singleton
    AccessMetrics accessMetrics(PrometheusMeterRegistry registry, Node node, AuditLog auditLog) {
        return new AccessMetrics(registry, node, auditLog);
    }

    @Produces
    @Singleton
    BrowseMetrics browseMetrics(
            PrometheusMeterRegistry registry,
            BrowseService browsing,
            RepeatableWrites writes,
            TopService top,
            SpaceService space) {
        return new BrowseMetrics(registry, browsing, writes, top, space);
    }

    @Produces
    @Singleton
    NodeMetrics nodeMetrics(PrometheusMeterRegistry registry, Node node) {
        return new NodeMetrics(registry, node);
    }
}
