package io.metastore.settings;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * All settings by name, in the order of help and documentation. Command line, environment, file,
 * help and documentation read it.
 */
public final class SettingsTable {

    private static final Map<String, Setting<?>> BY_NAME = collect();
    private static final Map<String, Setting<?>> EXPERIMENTAL =
            ExperimentalNames.settings()
                    .collect(Collectors.toUnmodifiableMap(Setting::name, setting -> setting));

    private SettingsTable() {}

    /** Every setting. */
    public static Collection<Setting<?>> all() {
        return BY_NAME.values();
    }

    /** The settings that have {@link ExperimentalNames}. */
    public static Collection<Setting<?>> experimental() {
        return EXPERIMENTAL.values();
    }

    /** The setting that a user has named, which may be an experimental one. */
    public static Optional<Setting<?>> find(String name) {
        return Optional.ofNullable(BY_NAME.getOrDefault(name, EXPERIMENTAL.get(name)));
    }

    private static Map<String, Setting<?>> collect() {
        Map<String, Setting<?>> settings = new LinkedHashMap<>();
        for (Topic topic : Topic.values()) {
            for (Setting<?> setting : section(topic).settings()) {
                if (settings.put(setting.name(), setting) != null) {
                    throw new IllegalStateException("two settings are named " + setting.name());
                }
            }
        }
        return Collections.unmodifiableMap(settings);
    }

    private static Section section(Topic topic) {
        return switch (topic) {
            case MEMBER -> MemberFlags.SECTION;
            case CLUSTER -> ClusterFlags.SECTION;
            case SHORT_FORMS -> OwnFlags.SECTION;
            case LIMITS -> LimitFlags.SECTION;
            case HISTORY -> HistoryFlags.SECTION;
            case HTTP -> HttpFlags.SECTION;
            case LOGGING -> LoggingFlags.SECTION;
            case SECURITY -> SecurityFlags.SECTION;
            case AUTH -> AuthFlags.SECTION;
            case DISCOVERY -> DiscoveryFlags.SECTION;
            case TUNING -> TuningFlags.SECTION;
            case UNSAFE -> UnsafeFlags.SECTION;
        };
    }
}
