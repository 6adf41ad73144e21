package io.metastore.settings;

import io.metastore.text.GoDuration;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The values of the settings by name: the given ones, and the table's defaults for the others. */
public final class SettingValues {
    private final Map<String, String> given;

    /** Some are read for each request. */
    private final Map<String, Long> numbers = new ConcurrentHashMap<>();

    /**
     * Creates the values.
     *
     * @param given canonical values by name; an empty one counts as not given
     */
    public SettingValues(Map<String, String> given) {
        this.given = given;
    }

    /** The value that was given, without the default. */
    public Optional<String> given(String name) {
        return Optional.ofNullable(given.get(name)).filter(value -> !value.isEmpty());
    }

    public String text(String name) {
        return given(name).orElseGet(() -> defaultValue(name));
    }

    public boolean flag(String name) {
        return Boolean.parseBoolean(text(name));
    }

    public long whole(String name) {
        Long known = numbers.get(name);
        return known != null ? known : remember(name, Long.parseLong(text(name)));
    }

    /** A number whose row in the table allows only values that fit an {@code int}. */
    public int count(String name) {
        return Math.toIntExact(whole(name));
    }

    public long millis(String name) {
        Long known = numbers.get(name);
        return known != null ? known : remember(name, Duration.parse(text(name)).toMillis());
    }

    private long remember(String name, long number) {
        numbers.put(name, number);
        return number;
    }

    /** Like {@link #millis}, for a setting that has a lower bound. */
    public long millis(String name, long min) {
        long millis = millis(name);
        if (millis < min) {
            throw new SettingException("%s: must be at least %d ms".formatted(name, min));
        }
        return millis;
    }

    public List<String> list(String name) {
        return Arrays.stream(text(name).split(",", -1)).filter(part -> !part.isEmpty()).toList();
    }

    /** One of the constants of an enum, written in lower case and with hyphens. */
    public <E extends Enum<E>> E choice(String name, Class<E> type) {
        return Enum.valueOf(type, text(name).toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    private static String defaultValue(String name) {
        Setting setting = SettingsTable.named(name);
        return setting.type().canonical(setting.defaultText());
    }

    /** The value as a user would write it. */
    public String written(String name) {
        return SettingsTable.named(name).type() instanceof ValueType.Span
                ? GoDuration.text(Duration.parse(text(name)))
                : text(name);
    }
}
