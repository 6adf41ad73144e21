package io.metastore.tracing.otlp;

import io.metastore.tracing.Phase;
import io.metastore.tracing.RequestSpan;
import io.metastore.tracing.SpanCounts;
import io.metastore.tracing.Tracing;
import io.metastore.tracing.TracingSettings;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Samples as etcd does: the caller decides, and the rate applies to requests without a trace. A
 * thread of the library sends the spans in batches, so no request waits for the collector. Any
 * thread.
 */
public final class OtlpTracing implements Tracing {
    private static final Logger LOG = Logger.getLogger(OtlpTracing.class);

    private static final Duration BATCH_DELAY = Duration.ofSeconds(1);
    private static final Duration SENDING_MAX = Duration.ofSeconds(10);
    private static final long CLOSING_MILLIS_MAX = 1_000;
    private static final double MILLION = 1_000_000;

    private static final Headers HEADERS = new Headers();

    private final SpanDelivery delivery;
    private final SdkTracerProvider provider;
    private final Tracer tracer;
    private final String member;

    OtlpTracing(TracingSettings settings, SpanDelivery delivery) {
        this.delivery = delivery;
        member = settings.member();
        AttributesBuilder resource = Attributes.builder();
        settings.resource().forEach(resource::put);
        Sampler share = Sampler.traceIdRatioBased(settings.perMillion() / MILLION);
        BatchSpanProcessor batches =
                BatchSpanProcessor.builder(delivery)
                        .setMaxQueueSize(SpanDelivery.WAITING_SPANS_MAX)
                        .setScheduleDelay(BATCH_DELAY)
                        .build();
        provider =
                SdkTracerProvider.builder()
                        .setResource(Resource.create(resource.build()))
                        .setSampler(Sampler.parentBased(share))
                        .addSpanProcessor(batches)
                        .build();
        tracer = provider.get("io.metastore");
    }

    /** The connection to the collector opens with the first batch. */
    public static Tracing start(TracingSettings settings, SpanCounts counts) {
        SpanExporter collector =
                OtlpGrpcSpanExporter.builder()
                        .setEndpoint(settings.collector().toString())
                        .setTimeout(SENDING_MAX)
                        .build();
        String address = settings.collector().getAuthority();
        return new OtlpTracing(
                settings,
                new SpanDelivery(
                        collector, address, counts, System::nanoTime, line -> line.to(LOG)));
    }

    @Override
    public @Nullable RequestSpan begin(String name, Function<String, @Nullable String> headers) {
        Context caller =
                W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, HEADERS);
        long startEpochNanos = Clock.getDefault().now();
        long originNanos = startEpochNanos - System.nanoTime();
        var builder = tracer.spanBuilder(name).setParent(caller).setSpanKind(SpanKind.SERVER);
        Span span = builder.setStartTimestamp(startEpochNanos, TimeUnit.NANOSECONDS).startSpan();
        if (!span.isRecording()) {
            return null;
        }
        span.setAttribute("metastore.member", member);
        return new Sampled(span, originNanos);
    }

    @Override
    public void close() {
        provider.shutdown().join(CLOSING_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }

    /** Its children have the same origin of time, so they lie within it if the clock is set. */
    private final class Sampled implements RequestSpan {
        private final Span span;
        private final long originNanos;
        private final AtomicBoolean ended = new AtomicBoolean();

        Sampled(Span span, long originNanos) {
            this.span = span;
            this.originNanos = originNanos;
        }

        @Override
        public void passed(Phase phase, long startNanos, long endNanos) {
            if (delivery.reserve()) {
                tracer.spanBuilder(phase.name().toLowerCase(Locale.ROOT))
                        .setParent(Context.root().with(span))
                        .setStartTimestamp(originNanos + startNanos, TimeUnit.NANOSECONDS)
                        .startSpan()
                        .end(originNanos + endNanos, TimeUnit.NANOSECONDS);
            }
        }

        @Override
        public void describe(String name, String value) {
            span.setAttribute(name, value);
        }

        @Override
        public void describe(String name, long value) {
            span.setAttribute(name, value);
        }

        @Override
        public void end(@Nullable String failure) {
            if (ended.compareAndSet(false, true) && delivery.reserve()) {
                if (failure != null) {
                    span.setStatus(StatusCode.ERROR, failure);
                }
                span.end(originNanos + System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        }
    }

    private static final class Headers
            implements TextMapGetter<Function<String, @Nullable String>> {
        @Override
        public Iterable<String> keys(Function<String, @Nullable String> headers) {
            // The propagator asks for its headers by name.
            return List.of();
        }

        @Override
        public @Nullable String get(
                @Nullable Function<String, @Nullable String> headers, String name) {
            return headers == null ? null : headers.apply(name);
        }
    }
}
