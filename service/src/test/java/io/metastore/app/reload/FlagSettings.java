package io.metastore.app.reload;

import io.metastore.app.config.CurrentConfig;
import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.NodeConfigMapping;
import io.metastore.node.settings.SettingsService;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The settings of a member m1, which never change. Its log level reaches no log. */
public final class FlagSettings {
    private static final NodeConfig CONFIG = NodeConfigMapping.from(Map.of("name", "m1"));

    private FlagSettings() {}

    public static SettingsService service() {
        return service(SettingsFiles.NONE);
    }

    /** A reload succeeds, and finds nothing new. */
    public static SettingsService withOverrideFile() {
        var same = new SettingsFiles.Reading(CONFIG, List.of());
        return service(new SettingsFiles(null, Path.of("m1.yaml"), overrides -> same, List.of()));
    }

    private static SettingsService service(SettingsFiles files) {
        // Nobody closes it, so its thread ends when it is idle.
        var thread = new ScheduledThreadPoolExecutor(0);
        thread.setKeepAliveTime(1, TimeUnit.SECONDS);
        thread.setRemoveOnCancelPolicy(true);
        return new SettingsService(
                new Reloads(
                        new CurrentConfig(CONFIG),
                        files,
                        new LogLevel("info", level -> {}, line -> {}, thread),
                        next -> List.of(),
                        thread));
    }
}
