package io.metastore.app.sources;

import java.util.List;
import java.util.Map;

/**
 * The settings from a single source.
 *
 * @param settings settings by name
 * @param warnings problems that do not prevent the start
 * @param misspellings unknown names that may prevent it
 */
record SettingSource(
        Map<String, GivenSetting> settings, List<String> warnings, List<Misspelling> misspellings) {
    SettingSource {
        settings = Map.copyOf(settings);
        warnings = List.copyOf(warnings);
        misspellings = List.copyOf(misspellings);
    }

    SettingSource(Map<String, GivenSetting> settings, List<String> warnings) {
        this(settings, warnings, List.of());
    }
}
