package io.metastore.grpc.transport;

import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.metastore.connection.ClientPipeline;
import io.metastore.message.ClientTls;
import io.metastore.message.Drain;
import io.metastore.message.MessageWork;
import io.metastore.message.RequestedAddress;
import io.metastore.message.ResponsePart;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC call on an HTTP/2 stream. The service is notified of the end exactly once: with {@code
 * onComplete} if it has closed the call itself, and otherwise with {@code onCancel}. Event loop.
 */
final class Http2Call<Q, A> extends ServerCall<Q, A> implements RequestMessages.Receiver {
    private static final Logger LOG = Logger.getLogger(Http2Call.class);

    private final ServerMethodDefinition<Q, A> method;
    private final HttpServerRequest request;
    private final CallResponse response;
    private final RequestMessages messages;

    /** Ignores everything until the service has accepted the call. */
    private Listener<Q> listener = new Listener<>() {};

    private @Nullable Drain drain;
    private Runnable served = () -> {};
    private boolean ended;
    private boolean cancelled;

    /** Whether the service has sent, or has been told that it cannot, since it heard of room. */
    private boolean waits;

    Http2Call(
            ServerMethodDefinition<Q, A> method,
            HttpServerRequest request,
            MessageReader reader,
            MessageWork work) {
        this.method = method;
        this.request = request;
        this.response = new CallResponse(request, work, () -> tell(Listener::onReady));
        boolean single = getMethodDescriptor().getType().clientSendsOneMessage();
        this.messages = new RequestMessages(request, reader, work, this, single);
    }

    void start(Metadata headers) {
        request.response().closeHandler(closed -> cancel());
        if (!getMethodDescriptor().getType().serverSendsOneMessage()) {
            listenForRoom();
        }
        guarded(() -> listener = method.getServerCallHandler().startCall(this, headers));
        if (request.response().closed()) {
            cancel();
        }
        tell(Listener::onReady);
        messages.start();
    }

    @Override
    public boolean isOpen() {
        return !ended;
    }

    @Override
    public void received(InputStream message) throws StatusException {
        Q parsed = parse(message);
        if (getMethodDescriptor().getType().clientSendsOneMessage() && !ended) {
            served.run();
            served = ClientPipeline.serve(request, ((MessageLite) parsed).getSerializedSize());
        }
        tell(service -> service.onMessage(parsed));
    }

    @Override
    public void inputEnded() {
        tell(Listener::onHalfClose);
    }

    @Override
    public void inputFailed(Status status) {
        abort(status);
    }

    private Q parse(InputStream message) throws StatusException {
        try {
            return getMethodDescriptor().parseRequest(message);
        } catch (StatusRuntimeException e) {
            String task =
                    getMethodDescriptor().getType() == MethodDescriptor.MethodType.UNARY
                            ? "error unmarshalling request"
                            : "failed to unmarshal the received message";
            throw Status.INTERNAL
                    .withDescription(
                            "grpc: " + task + ": proto: cannot parse invalid wire-format data")
                    .asException();
        }
    }

    private void tell(Consumer<Listener<Q>> event) {
        if (!ended) {
            guarded(() -> event.accept(listener));
        }
    }

    /** An exception in a service fails the call. The client must not see its message. */
    private void guarded(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException e) {
            LOG.errorf(e, "call failed method=%s", getMethodDescriptor().getFullMethodName());
            abort(Status.UNKNOWN.withDescription("Application error processing RPC"));
        }
    }

    /** Ends the call with an error that did not come from the service. */
    private void abort(Status status) {
        if (!ended) {
            response.end(status, new Metadata(), messages::isBodyEnded);
            cancel();
        }
    }

    private void listenForRoom() {
        drain = Drain.whenever(request.response(), this::hasRoom).onlyIf(() -> waits);
    }

    private void hasRoom() {
        waits = false;
        tell(Listener::onReady);
    }

    private void cancel() {
        if (!ended) {
            ended = true;
            cancelled = true;
            messages.discard();
            served.run();
            guarded(listener::onCancel);
        }
    }

    @Override
    public void request(int count) {
        messages.request(count);
    }

    @Override
    public void sendHeaders(Metadata headers) {
        response.headers(headers);
    }

    // All services use protobuf.
    @Override
    public void sendMessage(A message) {
        if (ended) {
            return;
        }
        waits = true;
        if (message instanceof ResponsePart.Head && drain == null) {
            listenForRoom();
        }
        if (message instanceof ResponsePart part) {
            response.part(part);
        } else {
            response.message((MessageLite) message);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!ended) {
            ended = true;
            messages.discard();
            served.run();
            response.end(status, trailers, messages::isBodyEnded);
            guarded(listener::onComplete);
        }
    }

    @Override
    public boolean isReady() {
        boolean ready = !ended && response.isReady() && (drain == null || !drain.isDue());
        waits |= !ready;
        return ready;
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public Attributes getAttributes() {
        Attributes.Builder attributes = Attributes.newBuilder();
        SocketAddress client = request.remoteAddress();
        if (client != null && client.isInetSocket()) {
            attributes.set(
                    Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
                    InetSocketAddress.createUnresolved(client.hostAddress(), client.port()));
        }
        SSLSession session = ClientTls.trustedSession(request);
        if (session != null) {
            attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
        }
        return attributes.build();
    }

    @Override
    public @Nullable String getAuthority() {
        return RequestedAddress.ofGrpc(request);
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }
}
