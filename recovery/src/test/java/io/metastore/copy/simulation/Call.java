package io.metastore.copy.simulation;

import com.google.protobuf.Message;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.OwnHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A call on a simulated network. The member makes a response when the client has room for it. */
final class Call<Q, A> extends ClientCall<Q, A> {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private static final long PING_MILLIS = 16_000;

    final Network.Wire wire;

    private final Cluster cluster;
    private final World world;
    private final MethodDescriptor<Q, A> method;
    private final CallOptions options;
    final int member;
    private Answers answers;
    private final List<Message> unsent = new ArrayList<>();
    private Listener<A> listener = new Listener<>() {};
    private @Nullable String token;
    private long wanted;
    private boolean onItsWay;
    private boolean ended;

    Call(
            Cluster cluster,
            Network.Wire wire,
            int member,
            MethodDescriptor<Q, A> method,
            CallOptions options) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.wire = wire;
        this.method = method;
        this.options = options;
        this.member = member;
        this.answers = new Answers(cluster, member);
    }

    @SuppressWarnings("ReferenceEquality")
    boolean reaches(Cluster tenant) {
        return answers.cluster == tenant;
    }

    @Override
    public void start(Listener<A> responses, Metadata headers) {
        listener = responses;
        cluster.calls.add(this);
        String tenant = headers.get(OwnHeaders.TENANT);
        if (tenant != null && cluster.tenants.containsKey(tenant)) {
            answers = new Answers(cluster.tenants.get(tenant), member);
        }
        if (cluster.stopped.contains(member)) {
            lose(true);
        } else if (cluster.down || cluster.dead.contains(member) || wire.closed) {
            end(Status.UNAVAILABLE.withDescription("connection refused"));
        } else if (tenant != null && reaches(cluster)) {
            end(Status.NOT_FOUND.withDescription("there is no tenant " + tenant));
        } else if (options.getCredentials() == null) {
            token = "";
        } else {
            options.getCredentials().applyRequestMetadata(null, Runnable::run, new Credentials());
        }
    }

    @Override
    public void sendMessage(Q request) {
        unsent.add((Message) request);
        send();
    }

    private void send() {
        String sent = token;
        if (sent != null && !ended && !cluster.stopped.contains(member)) {
            // A request may take effect after its client has given up.
            int incarnation = cluster.incarnation;
            for (Message request : unsent) {
                world.after(
                        delay(request),
                        () -> {
                            if (incarnation == cluster.incarnation) {
                                receive(request, sent);
                            }
                        });
            }
            unsent.clear();
        }
    }

    private void receive(Message request, String sent) {
        try {
            answers.receive(request, sent);
            cluster.afterRequest.run();
            pump();
        } catch (StatusRuntimeException e) {
            if (!cluster.mute) {
                end(e.getStatus());
            }
        }
    }

    private long delay(Message message) {
        return cluster.latencyMillis
                + world.random.nextLong(cluster.latencyMillis + 1)
                + message.getSerializedSize() / cluster.bytesPerMilli;
    }

    /** Sends the next response, if there is one and the client wants it. */
    void pump() {
        if (ended || onItsWay || cluster.mute || cluster.stopped.contains(member)) {
            return;
        }
        Message response = wanted > 0 ? answers.next() : null;
        if (response == null) {
            if (answers.isComplete()) {
                end(Status.OK);
            }
            return;
        }
        Integer bytesMax = options.getMaxInboundMessageSize();
        if (bytesMax != null && response.getSerializedSize() > bytesMax) {
            end(Status.RESOURCE_EXHAUSTED.withDescription("gRPC message exceeds maximum size"));
            return;
        }
        wanted--;
        onItsWay = true;
        world.after(
                delay(response) + answers.workMillis(),
                () -> {
                    onItsWay = false;
                    if (!ended) {
                        listener.onMessage(
                                method.parseResponse(response.toByteString().newInput()));
                        pump();
                    }
                });
    }

    /** A client notices a member that hangs when its ping gets no response. */
    void lose(boolean hangs) {
        world.after(
                hangs ? PING_MILLIS : 0,
                () -> end(Status.UNAVAILABLE.withDescription("connection lost")));
    }

    void end(Status status) {
        if (!ended) {
            ended = true;
            cluster.calls.remove(this);
            world.after(1, () -> listener.onClose(status, new Metadata()));
        }
    }

    @Override
    public void request(int count) {
        wanted += count;
        pump();
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        end(Status.CANCELLED.withDescription(message));
    }

    @Override
    public void halfClose() {}

    private final class Credentials extends CallCredentials.MetadataApplier {
        @Override
        public void apply(Metadata headers) {
            token = Objects.requireNonNullElse(headers.get(TOKEN), "");
            send();
        }

        @Override
        public void fail(Status status) {
            end(status);
        }
    }
}
