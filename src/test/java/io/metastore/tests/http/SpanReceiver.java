package io.metastore.tests.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.metastore.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Receives spans over OTLP. The numbers are those of the fields in OTLP's trace.proto. */
final class SpanReceiver implements AutoCloseable {
    private static final String SERVICE = "opentelemetry.proto.collector.trace.v1.TraceService";

    /** Its attributes are those with a text, including those of its resource. */
    record Span(
            String trace, String id, String parent, String name, Map<String, String> attributes) {}

    private final List<Span> spans = new CopyOnWriteArrayList<>();
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final int port = Ports.next();
    private final Server server;

    SpanReceiver() throws IOException {
        var anything = ProtoUtils.marshaller(Empty.getDefaultInstance());
        var export =
                MethodDescriptor.newBuilder(anything, anything)
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName(SERVICE + "/Export")
                        .build();
        server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                        .addService(
                                ServerServiceDefinition.builder(SERVICE)
                                        .addMethod(export, ServerCalls.asyncUnaryCall(this::take))
                                        .build())
                        .build()
                        .start();
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    List<Span> spans() {
        return spans;
    }

    int batches() {
        return messages.size();
    }

    /** All bytes that have arrived. */
    String everything() {
        return String.join("", messages);
    }

    private void take(Empty request, StreamObserver<Empty> response) {
        messages.add(request.toByteString().toString(StandardCharsets.ISO_8859_1));
        for (ByteString process : all(request.toByteString(), 1)) {
            for (ByteString scope : all(process, 2)) {
                all(scope, 2).forEach(span -> spans.add(span(span, one(process, 1))));
            }
        }
        response.onNext(Empty.getDefaultInstance());
        response.onCompleted();
    }

    private static Span span(ByteString span, ByteString resource) {
        Map<String, String> attributes = new HashMap<>();
        for (List<ByteString> pairs : List.of(all(resource, 1), all(span, 9))) {
            for (ByteString pair : pairs) {
                attributes.put(one(pair, 1).toStringUtf8(), one(one(pair, 2), 1).toStringUtf8());
            }
        }
        return new Span(
                id(span, 1), id(span, 2), id(span, 4), one(span, 5).toStringUtf8(), attributes);
    }

    private static String id(ByteString span, int field) {
        return HexFormat.of().formatHex(one(span, field).toByteArray());
    }

    private static ByteString one(ByteString message, int field) {
        return all(message, field).stream().findFirst().orElse(ByteString.EMPTY);
    }

    private static List<ByteString> all(ByteString message, int field) {
        try {
            return UnknownFieldSet.parseFrom(message).getField(field).getLengthDelimitedList();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
