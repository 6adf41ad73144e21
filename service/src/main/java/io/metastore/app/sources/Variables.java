package io.metastore.app.sources;

import io.metastore.settings.Setting;
import io.metastore.settings.SettingException;
import io.metastore.settings.SettingsTable;
import io.metastore.text.NearestName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads settings from environment variables. As in etcd, an empty variable counts as not set. */
final class Variables {
    static final String OWN_PREFIX = "METASTORE_";
    static final String ETCD_PREFIX = "ETCD_";

    /** Variables that Kubernetes sets in every pod for a service named "metastore" or "etcd". */
    private static final Pattern KUBERNETES =
            Pattern.compile(
                    "(.*_)?(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT_\\d+_(TCP|UDP|SCTP)(_.*)?)");

    private static final Pattern KUBERNETES_PORT = Pattern.compile("(tcp|udp|sctp)://.*");

    /** Used by the launcher script and by commands, which may run in the same shell. */
    private static final Set<String> OF_OTHERS =
            Set.of(
                    "METASTORE_JAVA_OPTS",
                    "METASTORE_BACKUP",
                    "METASTORE_BACKUP_ALLOW_UNENCRYPTED",
                    "METASTORE_BACKUP_KEY_FILE",
                    "METASTORE_CONTEXT",
                    "METASTORE_POOL");

    private Variables() {}

    /** Reads the {@code METASTORE_*} variables. Unknown ones are errors. */
    static SettingSource own(Map<String, String> environment) {
        Map<String, Setting<?>> settings = byVariable(OWN_PREFIX, setting -> true);
        Map<String, GivenSetting> given = new LinkedHashMap<>();
        relevant(environment, OWN_PREFIX)
                .forEach(
                        (variable, value) -> {
                            Setting<?> setting =
                                    Optional.ofNullable(settings.get(variable))
                                            .orElseThrow(() -> unknown(variable, settings));
                            given.put(setting.name(), of(setting, variable, value));
                        });
        return new SettingSource(given, List.of());
    }

    /** Reads the {@code ETCD_*} variables. Unknown ones are warnings, or a {@link Misspelling}. */
    static SettingSource etcd(Map<String, String> environment) {
        Map<String, Setting<?>> settings = byVariable(ETCD_PREFIX, setting -> !setting.own());
        Map<String, GivenSetting> given = new LinkedHashMap<>();
        List<String> warnings = new ArrayList<>();
        List<Misspelling> misspellings = new ArrayList<>();
        relevant(environment, ETCD_PREFIX)
                .forEach(
                        (variable, value) -> {
                            Setting<?> setting = settings.get(variable);
                            if (setting == null) {
                                warnings.add("unrecognized environment variable " + variable);
                                misspelling(variable, value).ifPresent(misspellings::add);
                            } else {
                                given.put(setting.name(), of(setting, variable, value));
                            }
                        });
        return new SettingSource(given, warnings, misspellings);
    }

    private static Optional<Misspelling> misspelling(String variable, String value) {
        String name = variable.substring(ETCD_PREFIX.length()).toLowerCase(Locale.ROOT);
        String origin = "environment variable " + variable;
        return Misspelling.meantBy(name.replace('_', '-'))
                .map(
                        meant ->
                                new Misspelling(
                                        new GivenSetting(meant, value, origin),
                                        meant.variable(meant.own() ? OWN_PREFIX : ETCD_PREFIX)));
    }

    /** The variables of both kinds that name a setting, with their values as they are written. */
    static List<GivenSetting> unchecked(Map<String, String> environment) {
        Map<String, Setting<?>> settings = new HashMap<>(byVariable(OWN_PREFIX, setting -> true));
        settings.putAll(byVariable(ETCD_PREFIX, setting -> !setting.own()));
        Map<String, String> variables = relevant(environment, OWN_PREFIX);
        variables.putAll(relevant(environment, ETCD_PREFIX));
        List<GivenSetting> given = new ArrayList<>();
        variables.forEach(
                (variable, value) -> {
                    Setting<?> setting = settings.get(variable);
                    if (setting != null) {
                        given.add(
                                new GivenSetting(
                                        setting, value, "environment variable " + variable));
                    }
                });
        return given;
    }

    private static GivenSetting of(Setting<?> setting, String variable, String value) {
        return GivenSetting.of(setting, value, "environment variable " + variable);
    }

    private static Map<String, String> relevant(Map<String, String> environment, String prefix) {
        Map<String, String> relevant = new TreeMap<>();
        environment.forEach(
                (variable, value) -> {
                    boolean ours = variable.startsWith(prefix) && !OF_OTHERS.contains(variable);
                    boolean kubernetes =
                            KUBERNETES.matcher(variable).matches()
                                    || (variable.endsWith("_PORT")
                                            && KUBERNETES_PORT.matcher(value).matches());
                    if (ours && !kubernetes && !value.isEmpty()) {
                        relevant.put(variable, value);
                    }
                });
        return relevant;
    }

    private static Map<String, Setting<?>> byVariable(
            String prefix, java.util.function.Predicate<Setting<?>> which) {
        return Stream.concat(SettingsTable.all().stream(), SettingsTable.experimental().stream())
                .filter(which)
                .collect(Collectors.toMap(s -> s.variable(prefix), Function.identity()));
    }

    private static SettingException unknown(String variable, Map<String, Setting<?>> settings) {
        String nearest = NearestName.hint(variable, settings.keySet(), "");
        return new SettingException(
                "unknown environment variable %s%s".formatted(variable, nearest));
    }
}
