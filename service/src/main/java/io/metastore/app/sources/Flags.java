package io.metastore.app.sources;

import io.metastore.settings.Setting;
import io.metastore.settings.SettingException;
import io.metastore.settings.SettingsTable;
import io.metastore.settings.ValueType;
import io.metastore.text.NearestName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses flags like Go's flag package: one or two dashes, {@code --name value} or {@code
 * --name=value}. A boolean flag needs no value and accepts one only after {@code =}. The last value
 * wins.
 */
final class Flags {
    private Flags() {}

    /**
     * Parses the arguments.
     *
     * @throws SettingException for the first argument that is not a flag or lacks its value
     */
    static SettingSource parse(List<String> arguments) {
        Map<String, GivenSetting> given = new LinkedHashMap<>();
        Deque<String> rest = new ArrayDeque<>(arguments);
        while (!rest.isEmpty() && !(rest.size() == 1 && rest.contains("--"))) {
            GivenSetting flag = next(rest);
            given.put(flag.setting().name(), flag);
        }
        return new SettingSource(given, List.of());
    }

    private static GivenSetting next(Deque<String> rest) {
        String argument = rest.pop();
        String body = withoutDashes(argument);
        int equals = body.indexOf('=');
        String name = equals < 0 ? body : body.substring(0, equals);
        Setting<?> setting = setting(name);
        String origin = "flag --" + name;
        if (equals >= 0) {
            return GivenSetting.of(setting, body.substring(equals + 1), origin);
        }
        if (setting.type() instanceof ValueType.Flag) {
            return GivenSetting.of(setting, "true", origin);
        }
        if (rest.isEmpty()) {
            throw new SettingException(
                    "--%s needs a value: %s".formatted(name, setting.type().allowed()));
        }
        return GivenSetting.of(setting, rest.pop(), origin);
    }

    private static String withoutDashes(String argument) {
        int dashes = argument.startsWith("--") ? 2 : argument.startsWith("-") ? 1 : 0;
        String body = argument.substring(dashes);
        if (dashes == 0 || body.isEmpty() || body.startsWith("-") || body.startsWith("=")) {
            throw new SettingException("\"%s\" is not a valid flag".formatted(argument));
        }
        return body;
    }

    private static Setting<?> setting(String name) {
        return SettingsTable.find(name).orElseThrow(() -> unknown(name));
    }

    private static SettingException unknown(String name) {
        var names = SettingsTable.all().stream().map(Setting::name).toList();
        String nearest = NearestName.hint(name, names, "--");
        return new SettingException(
                "unknown flag --%s%s (see metastore server --help)".formatted(name, nearest));
    }
}
