package io.metastore.cli.tool.standby;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import javax.net.ssl.SSLException;

/**
 * Whether a member of a certain cluster runs at an address.
 *
 * @param status the default instance if it has given none
 * @param otherCluster whether a member of another cluster has answered
 */
record Probe(Endpoint endpoint, Presence presence, StatusResponse status, boolean otherCluster) {
    Probe(Endpoint endpoint, Presence presence, StatusResponse status) {
        this(endpoint, presence, status, false);
    }

    enum Presence {
        /** It answers, if only to reject the request or the certificate. */
        RUNNING,
        /** The connection is refused, or another cluster answers. */
        GONE,
        /** It may run behind a broken network or proxy. */
        SILENT
    }

    /** On a new connection, because a member that is stopping keeps its old ones for a while. */
    static Probe of(ConnectionOptions options, Endpoint endpoint, long clusterId) {
        try (Connection member = options.connect(endpoint)) {
            StatusResponse status =
                    options.limited(MaintenanceGrpc.newBlockingStub(member.channel()))
                            .status(StatusRequest.getDefaultInstance());
            return status.getHeader().getClusterId() == clusterId
                    ? new Probe(endpoint, Presence.RUNNING, status)
                    : new Probe(endpoint, Presence.GONE, StatusResponse.getDefaultInstance(), true);
        } catch (StatusRuntimeException e) {
            return new Probe(
                    endpoint, presence(e.getStatus()), StatusResponse.getDefaultInstance());
        }
    }

    private static Presence presence(Status failure) {
        Throwable cause = failure.getCause();
        if (cause instanceof ConnectException) {
            boolean late =
                    cause instanceof ConnectTimeoutException
                            || String.valueOf(cause.getMessage()).contains("timed out");
            return late ? Presence.SILENT : Presence.GONE;
        }
        String reason = String.valueOf(failure.getDescription());
        boolean rejected =
                cause instanceof SSLException
                        || reason.startsWith("etcdserver: ")
                        || reason.startsWith(Connection.NOT_SERVING);
        boolean lost =
                failure.getCode() == Status.Code.UNAVAILABLE
                        || failure.getCode() == Status.Code.DEADLINE_EXCEEDED;
        return lost && !rejected ? Presence.SILENT : Presence.RUNNING;
    }

    boolean isRunning() {
        return presence == Presence.RUNNING;
    }

    boolean hasStatus() {
        return header().getClusterId() != 0;
    }

    ResponseHeader header() {
        return status.getHeader();
    }

    /** False only if the member is not there, or says that its cluster has no leader. */
    boolean mayTakeWrites() {
        return isRunning() && (!hasStatus() || status.getLeader() != 0);
    }
}
