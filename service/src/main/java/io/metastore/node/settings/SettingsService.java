package io.metastore.node.settings;

import io.metastore.api.admin.CheckOverridesRequest;
import io.metastore.api.admin.CheckOverridesResponse;
import io.metastore.api.admin.LogLevelRequest;
import io.metastore.api.admin.LogLevelResponse;
import io.metastore.api.admin.ReloadSettingsRequest;
import io.metastore.api.admin.ReloadSettingsResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.Failures;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Lets root see and change the settings of this member. Any thread. */
public final class SettingsService {
    private final RunningSettings settings;

    public SettingsService(RunningSettings settings) {
        this.settings = settings;
    }

    /** No setting is a secret: passwords and keys are in files. */
    public CompletionStage<Map<String, String>> changed(Caller caller) {
        return caller.observing(
                StatusRequest.getDefaultInstance(),
                () -> CompletableFuture.completedFuture(settings.changed()));
    }

    public CompletionStage<ReloadSettingsResponse> reload(
            ReloadSettingsRequest request, Caller caller) {
        return caller.asRoot(request, () -> returned(settings.reload(), caller));
    }

    public CompletionStage<CheckOverridesResponse> check(
            CheckOverridesRequest request, Caller caller) {
        return caller.administering(
                request,
                () ->
                        returned(settings.check(request.getValuesMap()), caller)
                                .thenApply(valid -> CheckOverridesResponse.getDefaultInstance()));
    }

    public CompletionStage<LogLevelResponse> logLevel(LogLevelRequest request, Caller caller) {
        Supplier<CompletionStage<LogLevelResponse>> now =
                () -> CompletableFuture.completedFuture(settings.logLevel(request));
        Supplier<CompletionStage<LogLevelResponse>> operation = () -> Failures.inStage(now);
        return request.getLogLevel().isEmpty()
                ? caller.observing(request, operation)
                : caller.asRoot(request, operation);
    }

    /** The caller expects failures on its executor, too. */
    private static <T> CompletionStage<T> returned(CompletionStage<T> stage, Caller caller) {
        return stage.whenCompleteAsync((result, failure) -> {}, caller.executor());
    }
}
