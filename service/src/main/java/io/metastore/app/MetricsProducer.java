package io.metastore.app;

import io.metastore.app.metrics.ConsensusMetrics;
import io.metastore.app.metrics.FigureSampler;
import io.metastore.app.metrics.NodeCollector;
import io.metastore.app.metrics.NodeHistograms;
import io.metastore.app.metrics.ProcessVitals;
import io.metastore.app.metrics.RegistryMeters;
import io.metastore.connection.ClientConnections;
import io.metastore.jdk.Background;
import io.metastore.metrics.Meters;
import io.metastore.node.Node;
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

    @Produces
    @Singleton
    Meters meters(PrometheusMeterRegistry registry) {
        return new RegistryMeters(registry);
    }

    void start(@Observes StartupEvent event, PrometheusMeterRegistry registry, Node node) {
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
                                        .start(new FigureSampler(node, histograms, clients::open)))
                .whenComplete(Background::reportError);
    }
}
