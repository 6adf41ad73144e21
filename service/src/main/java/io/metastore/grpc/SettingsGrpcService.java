package io.metastore.grpc;

import io.grpc.Status;
import io.metastore.api.admin.CheckOverridesRequest;
import io.metastore.api.admin.CheckOverridesResponse;
import io.metastore.api.admin.LogLevelRequest;
import io.metastore.api.admin.LogLevelResponse;
import io.metastore.api.admin.MutinySettingsGrpc;
import io.metastore.api.admin.ReloadSettingsRequest;
import io.metastore.api.admin.ReloadSettingsResponse;
import io.metastore.node.access.Caller;
import io.metastore.node.settings.SettingsRejectedException;
import io.metastore.node.settings.SettingsService;
import io.quarkus.grpc.GrpcService;
import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** {@code metastore.v1.Settings}. Event loop. */
@GrpcService
public final class SettingsGrpcService extends MutinySettingsGrpc.SettingsImplBase {
    private final Calls calls;
    private final SettingsService settings;

    SettingsGrpcService(Calls calls, SettingsService settings) {
        this.calls = calls;
        this.settings = settings;
    }

    @Override
    public Uni<ReloadSettingsResponse> reloadSettings(ReloadSettingsRequest request) {
        return unary(request, settings::reload);
    }

    @Override
    public Uni<CheckOverridesResponse> checkOverrides(CheckOverridesRequest request) {
        return unary(request, settings::check);
    }

    @Override
    public Uni<LogLevelResponse> logLevel(LogLevelRequest request) {
        return unary(request, settings::logLevel);
    }

    private <Q, A> Uni<A> unary(Q request, BiFunction<Q, Caller, CompletionStage<A>> operation) {
        var rejected = SettingsRejectedException.class;
        return calls.unary(request, Calls.showing(rejected, Status.FAILED_PRECONDITION, operation));
    }
}
