package io.metastore.copy.simulation;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.client.grpc.ConnectionOptions;
import io.metastore.client.grpc.Dialer;
import io.metastore.client.grpc.SignIn;
import java.util.List;
import java.util.stream.IntStream;

/** Connections to a simulated cluster, with the real {@link SignIn}. */
record Network(Cluster cluster, boolean anonymous) implements Dialer {
    /** The deadline of a real connection's sign-in. gRPC would measure it by the real clock. */
    private static final long SIGN_IN_MILLIS_MAX = 60_000;

    @Override
    public List<String> endpoints() {
        return IntStream.range(0, cluster.members.size()).mapToObj(i -> cluster.name + i).toList();
    }

    @Override
    public int users() {
        return anonymous ? 2 : 1;
    }

    @Override
    public long timeoutMillis() {
        return 5000;
    }

    @Override
    public Link connect(int endpoint, int user) {
        var wire = new Wire(endpoint);
        var root = new ConnectionOptions.User("root", "secret");
        Channel channel =
                anonymous && user == 0
                        ? wire
                        : ClientInterceptors.intercept(
                                wire, new SignIn(wire, () -> root, () -> CallOptions.DEFAULT));
        return new Link() {
            @Override
            public Channel channel() {
                return channel;
            }

            @Override
            public String explain(StatusRuntimeException failure) {
                return cluster.name + endpoint + ": " + failure.getMessage();
            }

            @Override
            public void close() {
                wire.closed = true;
                List.copyOf(cluster.calls).stream()
                        .filter(call -> call.wire == wire)
                        .forEach(call -> call.end(Status.UNAVAILABLE.withDescription("closed")));
            }
        };
    }

    final class Wire extends Channel {
        private final int endpoint;
        boolean closed;

        Wire(int endpoint) {
            this.endpoint = endpoint;
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            int member =
                    cluster.balanced
                            ? cluster.world.random.nextInt(cluster.members.size())
                            : endpoint;
            if (cluster.snapshotsFrom >= 0 && method.equals(MaintenanceGrpc.getSnapshotMethod())) {
                member = cluster.snapshotsFrom;
            }
            var call = new Call<>(cluster, this, member, method, options);
            if (method.equals(AuthGrpc.getAuthenticateMethod())) {
                cluster.world.after(SIGN_IN_MILLIS_MAX, () -> call.end(Status.DEADLINE_EXCEEDED));
            }
            return call;
        }

        @Override
        public String authority() {
            return cluster.name;
        }
    }
}
