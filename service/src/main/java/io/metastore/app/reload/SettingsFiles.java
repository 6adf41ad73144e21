package io.metastore.app.reload;

import io.metastore.app.config.NodeConfig;
import io.metastore.settings.SettingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that the settings of this process have come from.
 *
 * @param warningsAtStart have been logged, and are not repeated
 */
public record SettingsFiles(
        @Nullable Path configFile,
        @Nullable Path overrideFile,
        Reader reader,
        List<String> warningsAtStart) {
    public static final SettingsFiles NONE =
            new SettingsFiles(null, null, SettingsFiles::noFile, List.of());

    private static Reading noFile(@Nullable Map<String, String> overrides) {
        throw new SettingException("there is no file");
    }

    /** Resolves the settings as a new start with the same flags and variables would. */
    public interface Reader {
        /**
         * Reads the files.
         *
         * @param overrides stand in for the content of the override file
         * @throws SettingException for the first invalid setting
         */
        Reading read(@Nullable Map<String, String> overrides);
    }

    public record Reading(NodeConfig config, List<String> warnings) {}

    List<String> names() {
        return Stream.concat(Stream.ofNullable(configFile), Stream.ofNullable(overrideFile))
                .map(Path::toString)
                .toList();
    }
}
