package io.metastore.client.grpc;

import io.etcd.jetcd.Watch.Listener;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.KVGrpc;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A channel to whichever member serves. After a member has failed, the next call first looks for
 * another one, which blocks its thread. Only reads of keys are repeated there. Any thread.
 */
public final class FailoverChannel extends Channel implements AutoCloseable {
    private final Failover members;
    private final Function<Channel, Failover.Fitness> fitness;
    private volatile Dialer.@Nullable Link failed;
    private volatile boolean closed;
    private boolean chosen;

    /**
     * Chooses a member.
     *
     * @param fitness asks one of them; it may block
     */
    public FailoverChannel(Failover members, Function<Channel, Failover.Fitness> fitness) {
        this.members = members;
        this.fitness = fitness;
        var _ = link();
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        if (members.size() == 1 || !method.equals(KVGrpc.getRangeMethod())) {
            return once(method, options);
        }
        return new RepeatedCall<>(
                () -> new RepeatedCall.Attempt<>(once(method, options), FailoverChannel::isGone));
    }

    private static boolean isGone(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE;
    }

    private <Q, A> ClientCall<Q, A> once(MethodDescriptor<Q, A> method, CallOptions options) {
        return new Watched<>(link(), method, options);
    }

    private synchronized Dialer.Link link() {
        Dialer.Link present = members.link();
        if (closed || members.size() == 1) {
            return present;
        }
        if (chosen && (present.equals(failed) || present.isLost())) {
            members.leave();
            chosen = false;
        }
        if (!chosen) {
            members.choose(() -> fitness.apply(members.link().channel()));
            chosen = true;
        }
        return members.link();
    }

    /** Why the last request has failed, in words for users. */
    public synchronized String explain(StatusRuntimeException failure) {
        return members.link().explain(failure);
    }

    @Override
    public String authority() {
        return link().channel().authority();
    }

    @Override
    public synchronized void close() {
        closed = true;
        // Later calls fail on it, and open no other.
        members.link().close();
    }

    /** Notes when its member fails. */
    private final class Watched<Q, A>
            extends ForwardingClientCall.SimpleForwardingClientCall<Q, A> {
        private final Dialer.Link link;

        Watched(Dialer.Link link, MethodDescriptor<Q, A> method, CallOptions options) {
            super(link.channel().newCall(method, options));
            this.link = link;
        }

        @Override
        public void start(Listener<A> responses, Metadata headers) {
            super.start(
                    new ForwardingClientCallListener.SimpleForwardingClientCallListener<>(
                            responses) {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            if (Failover.isOfMember(status)) {
                                failed = link;
                            }
                            super.onClose(status, trailers);
                        }
                    },
                    headers);
        }
    }
}
