package io.metastore.grpc;

import io.grpc.stub.StreamObserver;
import io.metastore.api.EtcdError;
import io.metastore.api.healthpb.HealthCheckRequest;
import io.metastore.api.healthpb.HealthCheckResponse;
import io.metastore.api.healthpb.HealthCheckResponse.ServingStatus;
import io.metastore.api.healthpb.HealthGrpc;
import io.metastore.connection.ClientConnections;
import io.metastore.node.Node;
import io.metastore.node.access.MemberGate;
import io.metastore.node.health.MemberHealth;
import io.quarkus.grpc.GrpcService;

/** {@code grpc.health.v1.Health}: reports the server as a whole; no individual services. */
@GrpcService
public final class HealthGrpcService extends HealthGrpc.HealthImplBase {
    private final ClientConnections clients;
    private final MemberGate gate;
    private final MemberHealth health;

    HealthGrpcService(ClientConnections clients, Node node) {
        health = node.health();
        gate = node.tenant().callers().gate();
        this.clients = clients;
    }

    @Override
    public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
        if (!request.getService().isEmpty()) {
            Calls.fail(observer, EtcdError.HEALTH_UNKNOWN_SERVICE.exception());
            return;
        }
        boolean serving = serves() && !clients.areLeaving();
        observer.onNext(status(serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING));
        observer.onCompleted();
    }

    /**
     * Sends the status and keeps the stream open. The stream ends when the status changes, because
     * the server stops. A member that does not serve every request ends it at once, so that the
     * client asks again.
     */
    @Override
    public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
        if (!serves()) {
            observer.onNext(status(ServingStatus.NOT_SERVING));
            Calls.fail(observer, EtcdError.UNHEALTHY.exception());
            return;
        }
        observer.onNext(
                status(
                        request.getService().isEmpty()
                                ? ServingStatus.SERVING
                                : ServingStatus.SERVICE_UNKNOWN));
    }

    private boolean serves() {
        return gate.admitsAll() && (health.troubles().isEmpty() || health.runsAhead());
    }

    private static HealthCheckResponse status(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
