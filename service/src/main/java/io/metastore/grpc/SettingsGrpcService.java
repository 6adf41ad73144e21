package io.metastore.grpc;

import io.metastore.api.admin.CheckOverridesRequest;
import io.metastore.api.admin.CheckOverridesResponse;
import io.metastore.api.admin.LogLevelRequest;
import io.metastore.api.admin.LogLevelResponse;
import io.metastore.api.admin.MutinySettingsGrpc;
import io.metastore.api.admin.ReloadSettingsRequest;
import io.metastore.api.admin.ReloadSettingsResponse;
import io.metastore.node.settings.SettingsService;
import io.quarkus.grpc.GrpcService;
import io.smallrye.mutiny.Uni;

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
        return calls.unary(request, settings::reload);
    }

    @Override
    public Uni<CheckOverridesResponse> checkOverrides(CheckOverridesRequest request) {
        return calls.unary(request, settings::check);
    }

    @Override
    public Uni<LogLevelResponse> logLevel(LogLevelRequest request) {
        return calls.unary(request, settings::logLevel);
    }
}
