package io.metastore.http.gateway;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.metastore.message.ResponsePart;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC call for an HTTP request. The service can use it from any thread. Its operations are
 * executed in order on the request's event loop, which also calls the service's listener.
 */
final class GatewayCall<Q, S> extends ServerCall<Q, S> implements GatewayInput.Receiver {
    /** Number of unwritten responses at which the service is told to wait. */
    static final int UNWRITTEN_MAX = 64;

    private static final Logger LOG = Logger.getLogger(GatewayCall.class);

    /** The parts of the call that do not change. */
    record Setting(Executor loop, GatewayOutput output, Attributes attributes, String authority) {}

    private final GatewayMethod<Q, S> method;
    private final Setting setting;
    private final Runnable wantsInput;
    private final Context.CancellableContext context = Context.current().withCancellation();
    private final AtomicInteger unwritten = new AtomicInteger();
    private volatile boolean cancelled;

    // The following fields are confined to the event loop.
    private final Deque<Message> received = new ArrayDeque<>();
    private @Nullable Listener<Q> listener;
    private int requested;
    private boolean inputEnded;
    private @Nullable Status inputFailure;
    private boolean halfClosed;
    private boolean closed;

    /**
     * @param wantsInput runs when the service is waiting for a request
     */
    GatewayCall(GatewayMethod<Q, S> method, Setting setting, Runnable wantsInput) {
        this.method = method;
        this.setting = setting;
        this.wantsInput = wantsInput;
    }

    /** Starts the call. Event loop. */
    void start(Metadata headers) {
        if (closed) {
            // The client left while its request was converted.
            return;
        }
        guarded(
                () ->
                        listener =
                                method.definition()
                                        .getServerCallHandler()
                                        .startCall(this, headers));
        drained();
    }

    @Override
    public void received(Message message) {
        received.add(message);
        deliver();
    }

    @Override
    public void inputEnded() {
        inputEnded = true;
        deliver();
    }

    @Override
    public void inputFailed(Status status) {
        inputFailure = status;
        if (listener == null) {
            abort(status);
        } else {
            deliver();
        }
    }

    /**
     * Ends the call with an error that did not come from the service, after its earlier responses.
     */
    void abort(Status status) {
        setting.loop()
                .execute(
                        () -> {
                            if (!closed) {
                                setting.output().end(status);
                                cancel();
                            }
                        });
    }

    /** Whether there are requests that the service has not read yet. Event loop. */
    boolean isBehind() {
        return !received.isEmpty();
    }

    /** The client has disconnected. Event loop. */
    void cancel() {
        if (closed) {
            return;
        }
        closed = true;
        cancelled = true;
        received.clear();
        setting.output().release();
        context.cancel(Status.CANCELLED.asRuntimeException());
        Listener<Q> told = listener;
        if (told != null) {
            context.run(told::onCancel);
        }
    }

    /** The client can receive more responses. Event loop. */
    void drained() {
        Listener<Q> told = listener;
        if (told != null && !closed) {
            guarded(told::onReady);
        }
    }

    @Override
    public void request(int messages) {
        setting.loop()
                .execute(
                        () -> {
                            requested += messages;
                            deliver();
                        });
    }

    @Override
    public void sendHeaders(Metadata headers) {
        // The HTTP headers are sent with the first response, when the status is known.
    }

    @Override
    public void sendMessage(S message) {
        if (message instanceof ResponsePart part) {
            // Parts are sent on the event loop.
            if (!closed) {
                setting.output().part(part);
            }
            return;
        }
        unwritten.incrementAndGet();
        setting.output().announce((Message) message);
        setting.loop().execute(() -> write((Message) message));
    }

    @Override
    public void close(Status status, Metadata trailers) {
        setting.loop().execute(() -> close(status));
    }

    @Override
    public boolean isReady() {
        return !cancelled && unwritten.get() < UNWRITTEN_MAX && setting.output().isReady();
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public Attributes getAttributes() {
        return setting.attributes();
    }

    @Override
    public String getAuthority() {
        return setting.authority();
    }

    @Override
    public MethodDescriptor<Q, S> getMethodDescriptor() {
        return method.definition().getMethodDescriptor();
    }

    private void write(Message message) {
        int left = unwritten.decrementAndGet();
        if (closed) {
            setting.output().release();
            return;
        }
        setting.output().message(message);
        if (left == UNWRITTEN_MAX - 1 && setting.output().isReady()) {
            drained();
        }
    }

    private void close(Status status) {
        if (closed) {
            return;
        }
        closed = true;
        setting.output().end(status);
        Listener<Q> told = listener;
        if (told != null) {
            context.run(told::onComplete);
        }
        context.cancel(null);
    }

    private void deliver() {
        Listener<Q> told = listener;
        if (told == null) {
            return;
        }
        while (!closed && requested > 0 && !received.isEmpty()) {
            requested--;
            Q request = method.typed().apply(received.remove());
            guarded(() -> told.onMessage(request));
        }
        if (closed || !received.isEmpty()) {
            return;
        }
        if (inputFailure != null) {
            abort(inputFailure);
        } else if (!inputEnded) {
            wantsInput.run();
        } else if (!halfClosed) {
            halfClosed = true;
            guarded(told::onHalfClose);
        }
    }

    /**
     * An exception in a service fails the call, as in any gRPC server. The client must not see its
     * message.
     */
    private void guarded(Runnable callback) {
        try {
            context.run(callback);
        } catch (RuntimeException e) {
            LOG.errorf(e, "call failed method=%s", getMethodDescriptor().getFullMethodName());
            abort(Status.UNKNOWN.withDescription("Application error processing RPC"));
        }
    }
}
