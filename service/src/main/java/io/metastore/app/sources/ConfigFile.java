package io.metastore.app.sources;

import static io.metastore.settings.MemberFlags.CONFIG_FILE;

import io.metastore.input.YamlFile;
import io.metastore.input.YamlFile.Scalar;
import io.metastore.settings.Setting;
import io.metastore.settings.SettingException;
import io.metastore.settings.SettingsTable;
import io.metastore.text.NearestName;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads etcd's configuration file in YAML or JSON. The keys are flag names, some of them in
 * sections ({@link FileKeys}). {@link FileValues} reads the values.
 */
final class ConfigFile {
    private final String flag;
    private final Path file;
    private final Map<String, GivenSetting> given = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<Misspelling> misspellings = new ArrayList<>();

    private ConfigFile(String flag, Path file) {
        this.flag = flag;
        this.file = file;
    }

    /**
     * Reads the settings of a file.
     *
     * @param flag the setting that names the file
     * @throws SettingException naming the file and key if it is unreadable or invalid
     */
    static SettingSource read(String flag, Path file) {
        var reading = new ConfigFile(flag, file);
        reading.load().forEach((key, value) -> reading.entry("", key, value));
        return new SettingSource(reading.given, reading.warnings, reading.misspellings);
    }

    private Map<?, ?> load() {
        try {
            Object root = YamlFile.read(file);
            if (root == null) {
                return Map.of();
            }
            if (root instanceof Map<?, ?> entries) {
                return entries;
            }
            throw new SettingException("%s: expected lines like \"name: node1\"".formatted(file));
        } catch (IOException unreadable) {
            throw new SettingException(
                    "%s: cannot read %s: %s".formatted(flag, file, reason(unreadable)));
        }
    }

    private static String reason(IOException unreadable) {
        return unreadable instanceof java.nio.file.NoSuchFileException
                ? "there is no such file"
                : Reasons.of(unreadable);
    }

    private void entry(String prefix, @Nullable Object name, @Nullable Object value) {
        if (!(name instanceof Scalar scalar)) {
            throw new SettingException("%s: every key must be a name".formatted(file));
        }
        String key = prefix + scalar.text();
        if (value == null) {
            return;
        }
        if (!FileKeys.isSection(key)) {
            put(key, scalar.line(), value);
        } else if (value instanceof Map<?, ?> section) {
            section.forEach((inner, each) -> entry(key + ".", inner, each));
        } else {
            throw new SettingException(
                    "%s, line %d: %s must be a section that contains keys"
                            .formatted(file, scalar.line(), key));
        }
    }

    private void put(String key, int line, Object value) {
        String name = FileKeys.setting(key);
        String origin = "key %s in %s, line %d".formatted(key, file, line);
        Optional<Setting<?>> setting = SettingsTable.find(name);
        if (setting.isEmpty() || name.equals(CONFIG_FILE.name())) {
            warnings.add(unknown(key));
            noteMisspellings(key, origin, value);
            return;
        }
        try {
            String text = FileValues.text(setting.get(), value);
            given.put(name, GivenSetting.of(setting.get(), text, origin));
        } catch (IllegalArgumentException nested) {
            throw new SettingException(
                    "%s: bad value (from %s); allowed: %s"
                            .formatted(name, origin, nested.getMessage()));
        }
    }

    private void noteMisspellings(String key, String origin, Object value) {
        if (!(value instanceof Map<?, ?> entries)) {
            int start = key.lastIndexOf('.') + 1;
            meant(key.substring(0, start), key.substring(start), value, origin)
                    .ifPresent(
                            meant ->
                                    misspellings.add(
                                            new Misspelling(meant, meant.setting().name())));
            return;
        }
        Optional<String> section = FileKeys.nearestSection(key);
        entries.forEach(
                (inner, each) -> {
                    if (section.isPresent() && inner instanceof Scalar name && each != null) {
                        meant(section.get() + ".", name.text(), each, origin)
                                .ifPresent(
                                        meant ->
                                                misspellings.add(
                                                        new Misspelling(meant, section.get())));
                    }
                });
    }

    private static Optional<GivenSetting> meant(
            String section, String name, Object value, String origin) {
        try {
            return Misspelling.meantBy(FileKeys.probableSetting(section, name))
                    .map(meant -> new GivenSetting(meant, FileValues.text(meant, value), origin));
        } catch (IllegalArgumentException ofAnotherKind) {
            return Optional.empty();
        }
    }

    /** Only a warning, as in etcd, whose own sample contains obsolete keys. */
    private String unknown(String key) {
        var names = SettingsTable.all().stream().map(Setting::name).toList();
        String nearest = NearestName.hint(key.substring(key.lastIndexOf('.') + 1), names, "");
        return "%s: ignoring unknown key %s%s".formatted(file, key, nearest);
    }
}
