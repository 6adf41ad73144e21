package io.metastore.cli.etcdctl;

import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A member whose responses the test chooses, by the name of the method. */
final class CannedServer implements AutoCloseable {
    private final Map<String, Message> replies = new ConcurrentHashMap<>();
    private final List<byte[]> requests = new CopyOnWriteArrayList<>();
    private final Server server;

    /**
     * @param services for requests whose responses are more than one message
     */
    CannedServer(BindableService... services) {
        try {
            server =
                    NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                            .addServices(
                                    Arrays.stream(services)
                                            .map(BindableService::bindService)
                                            .toList())
                            .fallbackHandlerRegistry(new Registry())
                            .build()
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String endpoint() {
        return "127.0.0.1:" + server.getPort();
    }

    void reply(String method, Message response) {
        replies.put(method.contains(".") ? method : "etcdserverpb." + method, response);
    }

    /** All requests in the order of their arrival. */
    List<byte[]> requests() {
        return List.copyOf(requests);
    }

    /** The request that arrived last. */
    byte[] lastRequest() {
        return requests.get(requests.size() - 1);
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private final class Registry extends HandlerRegistry {
        @Override
        public ServerMethodDefinition<?, ?> lookupMethod(String name, String authority) {
            MethodDescriptor<byte[], byte[]> method =
                    MethodDescriptor.<byte[], byte[]>newBuilder()
                            .setFullMethodName(name)
                            .setType(MethodType.UNARY)
                            .setRequestMarshaller(new Bytes())
                            .setResponseMarshaller(new Bytes())
                            .build();
            ServerCallHandler<byte[], byte[]> handler =
                    ServerCalls.asyncUnaryCall((request, to) -> answer(name, request, to));
            return ServerMethodDefinition.create(method, handler);
        }
    }

    private void answer(String name, byte[] request, StreamObserver<byte[]> to) {
        requests.add(request);
        Message reply = replies.get(name);
        if (reply == null) {
            to.onError(
                    Status.NOT_FOUND
                            .withDescription("etcdserver: requested lease not found")
                            .asRuntimeException());
        } else {
            to.onNext(reply.toByteArray());
            to.onCompleted();
        }
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
