package io.metastore.settings;

import io.metastore.text.GoDuration;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The values of the settings: the given ones, and the defaults for the others. */
public final class SettingValues {
    private final Map<String, String> given;

    /** Some are read for each request. */
    private final Map<Setting<?>, Object> known = new ConcurrentHashMap<>();

    /**
     * Creates the values.
     *
     * @param given canonical values by name; an empty one counts as not given
     */
    public SettingValues(Map<String, String> given) {
        this.given = given;
    }

    public <T> T get(Setting<T> setting) {
        @SuppressWarnings("unchecked") // each value was read by the setting that is its key
        T value = (T) known.get(setting);
        if (value == null) {
            value = setting.read(givenText(setting));
            known.put(setting, value);
        }
        return value;
    }

    public boolean isGiven(Setting<?> setting) {
        return !givenText(setting).isEmpty();
    }

    /** Whether the setting was given alike here and there, or in neither place. */
    public boolean agreesWith(SettingValues other, Setting<?> setting) {
        return givenText(setting).equals(other.givenText(setting));
    }

    /**
     * The milliseconds of a setting that has a lower bound.
     *
     * @throws SettingException if they are below it
     */
    public long millisAtLeast(Setting<Duration> setting, long min) {
        long millis = get(setting).toMillis();
        if (millis < min) {
            throw new SettingException("%s: must be at least %d ms".formatted(setting.name(), min));
        }
        return millis;
    }

    /** The value as a user would write it. */
    public String written(Setting<?> setting) {
        String text =
                isGiven(setting)
                        ? givenText(setting)
                        : setting.type().canonical(setting.defaultText());
        return setting.type() instanceof ValueType.Span
                ? GoDuration.text(Duration.parse(text))
                : text;
    }

    private String givenText(Setting<?> setting) {
        return Objects.requireNonNullElse(given.get(setting.name()), "");
    }
}
