package io.metastore.cli.tool.connection;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.OwnErrors;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.ClusterGrpc.ClusterBlockingStub;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.healthpb.HealthCheckRequest;
import io.metastore.api.healthpb.HealthCheckResponse.ServingStatus;
import io.metastore.api.healthpb.HealthGrpc;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.client.grpc.Failover;
import io.metastore.client.grpc.Failover.Fitness;
import io.metastore.client.grpc.FailoverChannel;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/** The connection of a command: to a member that serves, and to the next when that one fails. */
public final class ClusterConnection implements AutoCloseable {
    private static final Set<Status.Code> NOT_SIGNED_IN =
            Set.of(
                    Status.Code.INVALID_ARGUMENT,
                    Status.Code.UNAUTHENTICATED,
                    Status.Code.PERMISSION_DENIED);

    private final ConnectionOptions options;
    private final FailoverChannel channel;

    private ClusterConnection(ConnectionOptions options, FailoverChannel channel) {
        this.options = options;
        this.channel = channel;
    }

    /**
     * Connects to one of the endpoints that respond and serve all requests. Otherwise it takes one
     * that responds but is not ready, or else the last. Each time, another one may be the first, so
     * that the members share the work of many short commands.
     *
     * @throws io.metastore.text.ExplainedFailure if the last endpoint cannot be used
     */
    public static ClusterConnection open(ConnectionOptions options) {
        int first = ThreadLocalRandom.current().nextInt(options.endpoints().size());
        var members = new Failover(MemberDialer.of(options), first);
        return new ClusterConnection(
                options, new FailoverChannel(members, member -> fitness(member, options)));
    }

    private static Fitness fitness(Channel channel, ConnectionOptions options) {
        try {
            var status =
                    options.limited(MaintenanceGrpc.newBlockingStub(channel))
                            .status(StatusRequest.getDefaultInstance());
            if (status.getIsLearner()) {
                // A learner rejects this unless it serves clients.
                var unused =
                        options.limited(ClusterGrpc.newBlockingStub(channel))
                                .memberList(MemberListRequest.getDefaultInstance());
            }
            return status.getErrorsList().stream().anyMatch(ClusterConnection::isOfMemberAlone)
                    ? Fitness.POOR
                    : Fitness.GOOD;
        } catch (StatusRuntimeException e) {
            // Errors are reported only for the endpoint that is chosen.
            return NOT_SIGNED_IN.contains(e.getStatus().getCode())
                    ? health(channel, options)
                    : Fitness.NONE;
        }
    }

    /** Alarms are the same at all members. */
    private static boolean isOfMemberAlone(String error) {
        return error.startsWith(OwnErrors.NOT_READY) || error.equals(EtcdError.NO_LEADER.message());
    }

    /** Unlike the status, this needs no user. */
    private static Fitness health(Channel channel, ConnectionOptions options) {
        try {
            var health =
                    options.limited(HealthGrpc.newBlockingStub(channel))
                            .check(HealthCheckRequest.getDefaultInstance());
            return health.getStatus() == ServingStatus.SERVING ? Fitness.GOOD : Fitness.POOR;
        } catch (StatusRuntimeException e) {
            return Fitness.NONE;
        }
    }

    /** The channel for gRPC stubs. */
    public Channel channel() {
        return channel;
    }

    /**
     * Sends a request.
     *
     * @throws CommandFailure with the reason if it fails
     */
    public <T> T call(Function<ClusterBlockingStub, T> request) {
        try {
            return request.apply(options.limited(ClusterGrpc.newBlockingStub(channel)));
        } catch (StatusRuntimeException e) {
            throw failure(e);
        }
    }

    /** Explains the failure of a request. */
    public CommandFailure failure(StatusRuntimeException cause) {
        return new CommandFailure(channel.explain(cause), cause);
    }

    @Override
    public void close() {
        channel.close();
    }
}
