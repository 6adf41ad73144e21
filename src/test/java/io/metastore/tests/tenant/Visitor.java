package io.metastore.tests.tenant;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.input.BytesMarshaller;
import io.metastore.tests.tenant.Surface.Request;
import io.metastore.tls.Identity;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** A client of one port that speaks gRPC and HTTP, and presents the same with each request. */
final class Visitor implements AutoCloseable {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(15);

    /**
     * A response; of a stream, its first message.
     *
     * @param head the status, and the headers of HTTP
     */
    record Answer(String head, ByteString body) {
        @Override
        public String toString() {
            return head + " " + body.toStringUtf8();
        }
    }

    /**
     * How a client uses TLS.
     *
     * @param own null if it has no certificate
     */
    record Tls(Authority ofMembers, @Nullable Identity own) {
        SslContextBuilder builder() {
            SslContextBuilder builder =
                    SslContextBuilder.forClient()
                            .sslProvider(SslProvider.JDK)
                            .trustManager(ofMembers.certificate());
            return own == null ? builder : builder.keyManager(own.keyManager());
        }

        /** Before the handshake. */
        SSLSocket socket(int port) throws IOException {
            return (SSLSocket)
                    ((JdkSslContext) builder().build())
                            .context()
                            .getSocketFactory()
                            .createSocket("127.0.0.1", port);
        }
    }

    private final int port;
    private final String host;
    private final @Nullable Tls tls;
    private final Map<String, String> headers;
    private final Client client;
    private @Nullable HttpConnection http;
    private List<String> schemes = List.of();
    private String handshakeName;
    private @Nullable Http2Connection http2;

    /**
     * @param host the name that it asks for, in the handshake and in each request
     * @param tls null for none
     */
    Visitor(int port, String host, @Nullable Tls tls, Map<String, String> headers) {
        this.port = port;
        this.host = host;
        this.tls = tls;
        this.handshakeName = host;
        this.headers = new HashMap<>(headers);
        this.headers.put("Host", host);
        var metadata = new Metadata();
        headers.forEach(
                (name, value) ->
                        metadata.put(
                                Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        try {
            client =
                    new Client(
                                    port,
                                    host,
                                    tls == null
                                            ? null
                                            : GrpcSslContexts.configure(
                                                            tls.builder(), SslProvider.JDK)
                                                    .build())
                            .through(MetadataUtils.newAttachHeadersInterceptor(metadata));
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        }
    }

    Client client() {
        return client;
    }

    /**
     * From now on, {@link #send} uses one connection of HTTP/2 for gRPC and HTTP, and claims a
     * scheme that need not be true.
     *
     * @param first the scheme of the request with which each connection begins
     * @param later that of all other requests. If the two differ, the first asks for the version
     */
    Visitor claiming(String first, String later) {
        schemes = List.of(first, later);
        return this;
    }

    /**
     * From now on, the handshake has this name, whatever the requests have. Only with {@link
     * #claiming}.
     */
    Visitor shakingHandsAs(String name) {
        handshakeName = name;
        return this;
    }

    /**
     * From now on, requests have this name, on the same connection. Only with {@link #claiming}.
     */
    Visitor askingFor(String name) {
        headers.put("Host", name);
        return this;
    }

    /** Connects again as often as needed, because a member hangs up on those whom it refuses. */
    Answer send(Request request) {
        return Await.present(
                "an answer to " + request,
                ANSWER_MAX,
                () -> {
                    if (!schemes.isEmpty()) {
                        return claim(request);
                    }
                    return request.verb().isEmpty() ? call(request) : exchange(request);
                });
    }

    private Optional<Answer> claim(Request request) {
        try {
            if (http2 == null || !http2.isOpen()) {
                http2 = new Http2Connection(socket("h2"));
                if (!schemes.get(0).equals(schemes.get(1))) {
                    var _ =
                            http2.send(
                                    Request.http("GET", "/version", ""),
                                    schemes.get(0),
                                    Map.of("Host", host));
                }
            }
            return Optional.of(http2.send(request, schemes.get(1), headers));
        } catch (IOException hungUp) {
            closeHttp();
            return Optional.empty();
        }
    }

    private Optional<Answer> call(Request request) {
        var method =
                BytesMarshaller.unary(request.target()).toBuilder()
                        .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                        .build();
        CallOptions options =
                CallOptions.DEFAULT.withDeadlineAfter(
                        Await.patience(ANSWER_MAX).toMillis(), TimeUnit.MILLISECONDS);
        ClientCall<byte[], byte[]> call = client.channel().newCall(method, options);
        try {
            Iterator<byte[]> messages =
                    ClientCalls.blockingServerStreamingCall(call, request.body().toByteArray());
            return Optional.of(
                    new Answer(
                            "OK",
                            messages.hasNext()
                                    ? ByteString.copyFrom(messages.next())
                                    : ByteString.EMPTY));
        } catch (StatusRuntimeException e) {
            Status end = e.getStatus();
            boolean ofMember =
                    String.valueOf(end.getDescription()).matches("(?s)(etcdserver|metastore): .*");
            if (end.getCause() != null || (end.getCode() == Code.UNAVAILABLE && !ofMember)) {
                client.reconnect();
                return Optional.empty();
            }
            return Optional.of(
                    new Answer(end.getCode() + " " + end.getDescription(), ByteString.EMPTY));
        } finally {
            call.cancel("one message is enough", null);
        }
    }

    private Optional<Answer> exchange(Request request) {
        try {
            if (http == null || !http.isOpen()) {
                http = new HttpConnection(socket("http/1.1"));
            }
            return Optional.of(http.send(request, headers));
        } catch (IOException hungUp) {
            closeHttp();
            return Optional.empty();
        }
    }

    private Socket socket(String protocol) throws IOException {
        Socket socket =
                tls == null ? new Socket(InetAddress.getLoopbackAddress(), port) : tls.socket(port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) Await.patience(ANSWER_MAX).toMillis());
        if (socket instanceof SSLSocket secure) {
            SSLParameters parameters = secure.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {protocol});
            if (handshakeName.endsWith(Tenants.DOMAIN)) {
                parameters.setServerNames(List.of(new SNIHostName(handshakeName)));
            }
            secure.setSSLParameters(parameters);
        }
        return socket;
    }

    private void closeHttp() {
        if (http != null) {
            http.close();
        }
        if (http2 != null) {
            http2.close();
        }
    }

    @Override
    public void close() {
        client.close();
        closeHttp();
    }
}
