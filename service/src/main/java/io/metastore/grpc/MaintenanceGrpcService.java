package io.metastore.grpc;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AlarmResponse;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.DefragmentRequest;
import io.metastore.api.etcdserverpb.DefragmentResponse;
import io.metastore.api.etcdserverpb.DowngradeRequest;
import io.metastore.api.etcdserverpb.DowngradeResponse;
import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.HashKVResponse;
import io.metastore.api.etcdserverpb.HashRequest;
import io.metastore.api.etcdserverpb.HashResponse;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.api.etcdserverpb.MoveLeaderResponse;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.SnapshotResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.node.Node;
import io.metastore.node.Tenant;
import io.metastore.node.maintenance.Maintenance;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.membership.LeadershipTransfer;
import io.quarkus.grpc.GrpcService;

/** {@code etcdserverpb.Maintenance}. Event loop. */
@GrpcService
public final class MaintenanceGrpcService extends MaintenanceGrpc.MaintenanceImplBase {
    private final Calls calls;
    private final MaintenanceService maintenance;
    private final Maintenance tasks;
    private final LeadershipTransfer transfer;

    MaintenanceGrpcService(Calls calls, Node node, Tenant tenant) {
        this.calls = calls;
        maintenance = tenant.member().maintenance();
        tasks = tenant.maintenance();
        transfer = node.membership().transfer();
    }

    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> observer) {
        calls.unary(request, observer, transfer::move);
    }

    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
        BackupCall.start(
                calls.client(),
                tasks.backups(),
                request,
                (ServerCallStreamObserver<SnapshotResponse>) observer);
    }

    @Override
    public void hash(HashRequest request, StreamObserver<HashResponse> observer) {
        calls.unary(request, observer, tasks.hashes()::hash);
    }

    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> observer) {
        calls.unary(request, observer, tasks.hashes()::hashKv);
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
        calls.unary(request, observer, maintenance::status);
    }

    /** Rejects unknown actions and types of alarms before they enter the log. */
    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
        if (request.getAction() == AlarmAction.UNRECOGNIZED
                || request.getAlarm() == AlarmType.UNRECOGNIZED) {
            observer.onError(
                    Status.INVALID_ARGUMENT
                            .withDescription("unknown action or kind of alarm")
                            .asRuntimeException());
            return;
        }
        calls.unary(request, observer, maintenance::alarm);
    }

    @Override
    public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> observer) {
        calls.unary(request, observer, maintenance::downgrade);
    }

    @Override
    public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> observer) {
        calls.unary(request, observer, tasks.defragmentation()::defragment);
    }
}
