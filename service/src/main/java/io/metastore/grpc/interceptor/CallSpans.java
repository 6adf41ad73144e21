package io.metastore.grpc.interceptor;

import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.metastore.api.EtcdError;
import io.metastore.tracing.RequestSpan;
import io.metastore.tracing.Tracing;
import jakarta.enterprise.inject.spi.Prioritized;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each sampled call a span, with the name and the attributes that etcd gives it. Any thread.
 */
public final class CallSpans implements ServerInterceptor, Prioritized {
    /** Before {@link CallRules}, which passes the trace on and whose refusals belong to it. */
    private static final int PRIORITY = 1_000;

    /** By OpenTelemetry's conventions, the other codes are not the fault of a server. */
    private static final Set<Code> FAILURES =
            Set.of(
                    Code.UNKNOWN,
                    Code.DEADLINE_EXCEEDED,
                    Code.UNIMPLEMENTED,
                    Code.INTERNAL,
                    Code.UNAVAILABLE,
                    Code.DATA_LOSS);

    private final Tracing tracing;

    private final @Nullable Supplier<String> tenant;

    public CallSpans(Tracing tracing) {
        this(tracing, null);
    }

    private CallSpans(Tracing tracing, @Nullable Supplier<String> tenant) {
        this.tracing = tracing;
        this.tenant = tenant;
    }

    /** The same with the name of a tenant in each span. */
    public CallSpans ofTenant(Supplier<String> name) {
        return new CallSpans(tracing, name);
    }

    @Override
    public int getPriority() {
        return PRIORITY;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!tracing.isOn()) {
            return next.startCall(call, headers);
        }
        String method = call.getMethodDescriptor().getFullMethodName();
        Function<String, String> header =
                name -> headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
        RequestSpan span = tracing.begin(method, header);
        if (span == null) {
            return next.startCall(call, headers);
        }
        span.describe("rpc.system.name", "grpc");
        span.describe("rpc.method", method);
        if (tenant != null) {
            span.describe("metastore.tenant", tenant.get());
        }
        var closing =
                new SimpleForwardingServerCall<Q, A>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        end(span, status);
                        super.close(status, trailers);
                    }
                };
        return new SimpleForwardingServerCallListener<>(
                Contexts.interceptCall(Presented.traced(span), closing, headers, next)) {
            @Override
            public void onCancel() {
                end(span, Status.CANCELLED);
                super.onCancel();
            }
        };
    }

    private static void end(RequestSpan span, Status status) {
        span.describe("rpc.response.status_code", status.getCode().name());
        span.end(FAILURES.contains(status.getCode()) ? fixedText(status) : null);
    }

    /** Any other description than one of etcd's errors may quote the request. */
    private static String fixedText(Status status) {
        return Stream.of(EtcdError.values())
                .map(EtcdError::message)
                .filter(message -> message.equals(status.getDescription()))
                .findFirst()
                .orElse(status.getCode().name());
    }
}
