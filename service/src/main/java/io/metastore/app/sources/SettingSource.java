package io.metastore.app.sources;

import java.util.List;
import java.util.Map;

/**
 * The settings from a single source.
 *
 * @param settings settings by name
 * @param warnings problems that do not prevent the start
 */
record SettingSource(Map<String, GivenSetting> settings, List<String> warnings) {
    SettingSource {
        settings = Map.copyOf(settings);
        warnings = List.copyOf(warnings);
    }
}
