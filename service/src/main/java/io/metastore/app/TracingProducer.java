package io.metastore.app;

import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.TracingMapping;
import io.metastore.app.metrics.TracingMetrics;
import io.metastore.grpc.interceptor.CallSpans;
import io.metastore.tracing.Tracing;
import io.metastore.tracing.otlp.OtlpTracing;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.quarkus.grpc.GlobalInterceptor;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Starts tracing if it is on. No bean has a type of OpenTelemetry, which would load it. */
@SuppressWarnings("deprecation") // The platform brings the registry of the former library.
@Singleton
final class TracingProducer {
    private final TracingMetrics metrics;

    TracingProducer(PrometheusMeterRegistry registry) {
        metrics = new TracingMetrics(registry);
    }

    @Produces
    @Singleton
    Tracing tracing(NodeConfig config) {
        return TracingMapping.from(config.values(), System.getenv())
                .map(settings -> OtlpTracing.start(settings, metrics.register()))
                .orElse(Tracing.OFF);
    }

    void close(@Disposes Tracing tracing) {
        tracing.close();
    }

    @Produces
    @Singleton
    @GlobalInterceptor
    CallSpans callSpans(Tracing tracing) {
        return new CallSpans(tracing);
    }
}
