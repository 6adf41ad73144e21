package io.metastore.node.settings;

import io.metastore.api.admin.LogLevelRequest;
import io.metastore.api.admin.LogLevelResponse;
import io.metastore.api.admin.ReloadSettingsResponse;
import io.metastore.node.runtime.RejectedException;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * The settings of this process. No method blocks; invalid settings fail with {@link
 * RejectedException}. Any thread.
 */
public interface RunningSettings {
    /** The values in effect that are not the defaults, by name. */
    Map<String, String> changed();

    CompletionStage<ReloadSettingsResponse> reload();

    /** Completes normally if an override file with these values would be accepted. */
    CompletionStage<?> check(Map<String, String> overrides);

    LogLevelResponse logLevel(LogLevelRequest request);
}
