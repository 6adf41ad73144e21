package io.metastore.app;

import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.TracingMapping;
import io.metastore.grpc.interceptor.CallSpans;
import io.metastore.metrics.Meters;
import io.metastore.tracing.SpanCounts;
import io.metastore.tracing.Tracing;
import io.metastore.tracing.otlp.OtlpTracing;
import io.quarkus.grpc.GlobalInterceptor;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Starts tracing if it is on. No bean has a type of OpenTelemetry, which would load it. */
@Singleton
final class TracingProducer {
    @Produces
    @Singleton
    Tracing tracing(NodeConfig config, Meters meters) {
        return TracingMapping.from(config.values(), System.getenv())
                .map(settings -> OtlpTracing.start(settings, SpanCounts.of(meters)))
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
