package io.metastore.cli.tool.connection;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.ClusterGrpc.ClusterBlockingStub;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.ToolFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/** A connection to one of several members that can serve cluster requests. */
public final class ClusterConnection implements AutoCloseable {
    private final ConnectionOptions options;
    private final Connection connection;

    private ClusterConnection(ConnectionOptions options, Connection connection) {
        this.options = options;
        this.connection = connection;
    }

    /**
     * Connects to one of the endpoints that respond and serve all requests, or otherwise to the
     * last that was tried. Each time, another one may be the first, so that the members share the
     * work of many short commands.
     *
     * @throws ToolFailure if the last endpoint cannot be used
     */
    public static ClusterConnection open(ConnectionOptions options) {
        List<Endpoint> endpoints = new ArrayList<>(options.endpoints());
        Collections.rotate(endpoints, ThreadLocalRandom.current().nextInt(endpoints.size()));
        for (Endpoint endpoint : endpoints.subList(0, endpoints.size() - 1)) {
            Connection connection = options.connect(endpoint);
            if (serves(connection, options)) {
                return new ClusterConnection(options, connection);
            }
            connection.close();
        }
        Endpoint last = endpoints.get(endpoints.size() - 1);
        return new ClusterConnection(options, options.connect(last));
    }

    private static boolean serves(Connection connection, ConnectionOptions options) {
        try {
            Channel channel = connection.channel();
            var status =
                    options.limited(MaintenanceGrpc.newBlockingStub(channel))
                            .status(StatusRequest.getDefaultInstance());
            // A learner rejects the second request unless it serves clients.
            return !status.getIsLearner()
                    || options.limited(ClusterGrpc.newBlockingStub(channel))
                            .memberList(MemberListRequest.getDefaultInstance())
                            .hasHeader();
        } catch (StatusRuntimeException e) {
            // Try the next one. Errors are reported only for the last.
            return false;
        }
    }

    /** The channel for gRPC stubs. */
    public Channel channel() {
        return connection.channel();
    }

    /**
     * Sends a request.
     *
     * @throws ToolFailure with the reason if it fails
     */
    public <T> T call(Function<ClusterBlockingStub, T> request) {
        try {
            return request.apply(
                    options.limited(ClusterGrpc.newBlockingStub(connection.channel())));
        } catch (StatusRuntimeException e) {
            throw connection.failure(e);
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
