package io.metastore.app.sources;

import static io.metastore.settings.ClusterFlags.INITIAL_CLUSTER;
import static io.metastore.settings.DiscoveryFlags.DISCOVERY_SRV;
import static io.metastore.settings.LoggingFlags.LOGGER;
import static io.metastore.settings.LoggingFlags.LOG_FORMAT;
import static io.metastore.settings.MemberFlags.ADVERTISE_CLIENT_URLS;
import static io.metastore.settings.MemberFlags.CONFIG_FILE;
import static io.metastore.settings.OwnFlags.OVERRIDE_FILE;
import static io.metastore.settings.OwnFlags.STORAGE;
import static io.metastore.settings.TuningFlags.FEATURE_GATES;

import com.google.common.collect.Maps;
import io.metastore.app.config.FeatureGates;
import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.NodeConfigMapping;
import io.metastore.app.reload.SettingsFiles;
import io.metastore.datadir.StoredMember;
import io.metastore.settings.Setting;
import io.metastore.settings.SettingException;
import io.metastore.settings.SettingValues;
import io.metastore.settings.SettingsTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the sources of settings. A configuration file replaces all others. Otherwise, the order of
 * precedence is: flags, {@code metastore.*} system properties, {@code METASTORE_*} variables,
 * {@code ETCD_*} variables. The override file comes before all of them.
 */
public final class SettingsResolver {
    private final boolean reloading;
    private final List<String> warnings = new ArrayList<>();
    private @Nullable Path configFile;
    private @Nullable Path overrideFile;
    private @Nullable IgnoredSettings ignored;

    /** As at the start, so that a reload finds no change in what the user has left out. */
    private @Nullable StoredMember stored;

    /**
     * @param atStart null unless this is a reload
     */
    private SettingsResolver(@Nullable StoredMember atStart) {
        this.reloading = atStart != null;
        this.stored = atStart;
    }

    /**
     * Resolves the settings of a server.
     *
     * @param arguments flags
     * @param environment variables of the process
     * @param properties system properties
     * @throws SettingException for the first invalid setting
     */
    public static ServerSettings resolve(
            List<String> arguments,
            Map<String, String> environment,
            Map<String, String> properties) {
        var resolver = new SettingsResolver(null);
        ServerSettings settings = resolver.resolve(arguments, environment, properties, null);
        if (resolver.ignored != null) {
            resolver.ignored.refuseEmptyStart(settings.node().member());
        }
        return settings;
    }

    /**
     * @param overrides stand in for the content of the override file
     */
    private ServerSettings resolve(
            List<String> arguments,
            Map<String, String> environment,
            Map<String, String> properties,
            @Nullable Map<String, String> overrides) {
        var merged = merge(arguments, environment, properties);
        override(merged, overrides);
        merged.values().stream()
                .flatMap(given -> given.warning().stream())
                .sorted()
                .forEach(warnings::add);
        ExperimentalSettings.replace(merged, warnings);
        merged.values().forEach(this::judge);
        linesForPrograms(merged);
        var expanded = ShortForms.expand(merged);
        completeFromDirectory(expanded);
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, String> origins = new LinkedHashMap<>();
        expanded.forEach(
                (name, given) -> {
                    values.put(name, given.value());
                    origins.put(name, given.origin());
                });
        if (configFile != null) {
            // As in etcd, a file with listen addresses does not need advertised ones.
            values.putIfAbsent(ADVERTISE_CLIENT_URLS.name(), ADVERTISE_CLIENT_URLS.defaultText());
        }
        return ServerSettings.of(values, origins, warnings)
                .from(
                        configFile,
                        overrideFile,
                        other -> {
                            ServerSettings again =
                                    new SettingsResolver(stored)
                                            .resolve(arguments, environment, properties, other);
                            return new SettingsFiles.Reading(again.node(), again.warnings());
                        });
    }

    private void completeFromDirectory(Map<String, GivenSetting> settings) {
        var given = new SettingValues(Maps.transformValues(settings, GivenSetting::value));
        if (stored == null) {
            NodeConfig.Member member = NodeConfigMapping.member(given);
            stored = StoredMember.read(member.walDirectory(), member.stateDirectory());
        }
        if (stored.usesRocksDb() && !given.isGiven(STORAGE)) {
            settings.put(
                    STORAGE.name(),
                    GivenSetting.of(STORAGE, "rocksdb", ServerSettings.OF_DIRECTORY));
        }
        PeerListenUrls.complete(settings, stored.hasOthers() || namesOthers(given), warnings);
    }

    private static boolean namesOthers(SettingValues given) {
        Stream<String> entries = Stream.of(given.get(INITIAL_CLUSTER).orElse("").split(",", -1));
        return given.isGiven(DISCOVERY_SRV)
                || entries.map(entry -> entry.split("=", -1)[0]).distinct().count() > 1;
    }

    /** An empty value stays, so that the default replaces a flag, and an experimental one too. */
    private void override(
            Map<String, GivenSetting> merged, @Nullable Map<String, String> overrides) {
        GivenSetting file = merged.get(OVERRIDE_FILE.name());
        if (file != null && !file.value().isEmpty()) {
            overrideFile = Path.of(file.value());
            SettingSource content =
                    overrides == null ? Overrides.read(overrideFile) : Overrides.of(overrides);
            warnings.addAll(content.warnings());
            merged.putAll(content.settings());
        }
    }

    private Map<String, GivenSetting> merge(
            List<String> arguments,
            Map<String, String> environment,
            Map<String, String> properties) {
        SettingSource flags = Flags.parse(arguments);
        GivenSetting file = flags.settings().get(CONFIG_FILE.name());
        if (file == null) {
            file = fileVariable(environment);
        }
        if (file != null && !file.value().isEmpty()) {
            configFile = Path.of(file.value());
            SettingSource content = ConfigFile.read(CONFIG_FILE.name(), configFile);
            // A failed template leaves such a file, which would reset all settings.
            if (reloading
                    && content.settings().values().stream()
                            .allMatch(given -> given.value().isEmpty())) {
                throw new SettingException("%s has no settings".formatted(configFile));
            }
            warnings.addAll(content.warnings());
            List<GivenSetting> others = new ArrayList<>(flags.settings().values());
            others.addAll(uncheckedProperties(properties));
            others.addAll(Variables.unchecked(environment));
            ignored = new IgnoredSettings(configFile, content, others);
            content.misspellings().forEach(each -> each.refuseUnlessIn(content.settings()));
            ignored.refuseOpenStart(content);
            ignored.warning().ifPresent(warnings::add);
            return new LinkedHashMap<>(content.settings());
        }
        Map<String, GivenSetting> merged = new LinkedHashMap<>();
        SettingSource etcd = Variables.etcd(environment);
        warnings.addAll(etcd.warnings());
        Stream.of(etcd, Variables.own(environment), properties(properties), flags)
                .forEach(source -> merged.putAll(source.settings()));
        merged.values().removeIf(given -> given.value().isEmpty());
        etcd.misspellings().forEach(each -> each.refuseUnlessIn(merged));
        return merged;
    }

    /** Users who choose etcd's logger expect its default format, which is JSON. */
    private static void linesForPrograms(Map<String, GivenSetting> merged) {
        GivenSetting logger = merged.get(LOGGER.name());
        if (logger != null) {
            merged.putIfAbsent(
                    LOG_FORMAT.name(), GivenSetting.of(LOG_FORMAT, "json", logger.origin()));
        }
    }

    private static GivenSetting fileVariable(Map<String, String> environment) {
        for (String prefix : List.of(Variables.OWN_PREFIX, Variables.ETCD_PREFIX)) {
            String variable = CONFIG_FILE.variable(prefix);
            String value = environment.getOrDefault(variable, "");
            if (!value.isEmpty()) {
                return GivenSetting.of(CONFIG_FILE, value, "environment variable " + variable);
            }
        }
        return null;
    }

    private static SettingSource properties(Map<String, String> properties) {
        Map<String, GivenSetting> checked = new LinkedHashMap<>();
        for (GivenSetting given : uncheckedProperties(properties)) {
            checked.put(
                    given.setting().name(),
                    GivenSetting.of(given.setting(), given.value(), given.origin()));
        }
        return new SettingSource(checked, List.of());
    }

    private static List<GivenSetting> uncheckedProperties(Map<String, String> properties) {
        List<GivenSetting> given = new ArrayList<>();
        for (Setting<?> setting : SettingsTable.all()) {
            String value = properties.get(setting.property());
            if (value != null) {
                given.add(
                        new GivenSetting(setting, value, "system property " + setting.property()));
            }
        }
        return given;
    }

    private void judge(GivenSetting given) {
        Setting<?> setting = given.setting();
        if (setting == FEATURE_GATES) {
            FeatureGates.parse(given.value(), given.origin());
        }
        if (setting.isDefault(given.value())) {
            return;
        }
        switch (setting.status()) {
            case EFFECTIVE, RELOADABLE -> {}
            case ACCEPTED ->
                    warnings.add(
                            "%s (from %s) has no effect: %s"
                                    .formatted(setting.name(), given.origin(), setting.meaning()));
            case BLOCKED, REMOVED ->
                    throw new SettingException(
                            "%s (from %s) cannot be ignored safely: %s"
                                    .formatted(setting.name(), given.origin(), missing(setting)));
        }
    }

    private static String missing(Setting<?> setting) {
        return switch (setting.topic()) {
            case DISCOVERY ->
                    "this version cannot use a discovery service; use --initial-cluster or"
                            + " --discovery-srv";
            default -> "this version does not support it; start without it";
        };
    }
}
