package io.metastore.app.sources;

import io.metastore.app.config.FeatureGates;
import io.metastore.settings.ExperimentalNames;
import io.metastore.settings.Setting;
import io.metastore.settings.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Replaces settings that have {@link ExperimentalNames}, unless their successors are given too. */
final class ExperimentalSettings {
    private ExperimentalSettings() {}

    /** Changes the settings, and adds a warning for each such name. */
    static void replace(Map<String, GivenSetting> settings, List<String> warnings) {
        for (GivenSetting old : new TreeMap<>(settings).values()) {
            String name = old.setting().name();
            if (name.startsWith(ExperimentalNames.PREFIX)) {
                settings.remove(name);
                warnings.add(
                        "%s (from %s) %s".formatted(name, old.origin(), replace(old, settings)));
            }
        }
    }

    /** Returns the end of the warning. */
    private static String replace(GivenSetting old, Map<String, GivenSetting> settings) {
        Setting<?> successor = ExperimentalNames.successor(old.setting().name());
        Optional<String> gate = ExperimentalNames.gate(old.setting().name());
        GivenSetting given = settings.get(successor.name());
        if (given != null && gate.map(name -> gates(given).contains(name)).orElse(true)) {
            return "is ignored, because %s (from %s) replaces it"
                    .formatted(successor.name(), given.origin());
        }
        String value = gate.map(name -> name + "=").orElse("") + old.value();
        if (!meansDefault(old)) {
            String all = given == null ? value : value + "," + given.value();
            settings.put(successor.name(), GivenSetting.of(successor, all, old.origin()));
        }
        return "is deprecated; use " + successor.name() + (gate.isPresent() ? "=" + value : "");
    }

    private static FeatureGates gates(GivenSetting given) {
        return FeatureGates.parse(given.value(), given.origin());
    }

    /** Programs that write etcd's whole configuration give these settings the value zero. */
    private static boolean meansDefault(GivenSetting old) {
        ValueType type = old.setting().type();
        return old.value().isEmpty()
                || (type instanceof ValueType.Whole && old.value().equals("0"))
                || (type instanceof ValueType.Span && Duration.parse(old.value()).isZero());
    }
}
