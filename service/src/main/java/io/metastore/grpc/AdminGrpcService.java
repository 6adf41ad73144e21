package io.metastore.grpc;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.FinishUpgradeRequest;
import io.metastore.api.admin.FinishUpgradeResponse;
import io.metastore.api.admin.UpgradeStatusRequest;
import io.metastore.api.admin.UpgradeStatusResponse;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.admin.VersionResponse;
import io.metastore.node.runtime.Failures;
import io.metastore.node.upgrade.UpgradeRejectedException;
import io.metastore.node.upgrade.UpgradeService;
import io.quarkus.grpc.GrpcService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code metastore.v1.Admin}. Event loop. */
@GrpcService
public final class AdminGrpcService extends AdminGrpc.AdminImplBase {
    private final Calls calls;
    private final UpgradeService upgrades;

    AdminGrpcService(Calls calls, UpgradeService upgrades) {
        this.calls = calls;
        this.upgrades = upgrades;
    }

    @Override
    public void version(VersionRequest request, StreamObserver<VersionResponse> observer) {
        calls.unary(request, observer, upgrades::version);
    }

    @Override
    public void upgradeStatus(
            UpgradeStatusRequest request, StreamObserver<UpgradeStatusResponse> observer) {
        calls.unary(request, observer, upgrades::status);
    }

    @Override
    public void finishUpgrade(
            FinishUpgradeRequest request, StreamObserver<FinishUpgradeResponse> observer) {
        calls.unary(
                request,
                observer,
                (finish, caller) ->
                        upgrades.finish(finish, caller)
                                .exceptionallyCompose(AdminGrpcService::withStatus));
    }

    private static <T> CompletionStage<T> withStatus(Throwable failure) {
        return CompletableFuture.failedStage(
                Failures.cause(failure) instanceof UpgradeRejectedException rejected
                        ? Status.FAILED_PRECONDITION
                                .withDescription(rejected.getMessage())
                                .asRuntimeException()
                        : failure);
    }
}
