package io.metastore.settings;

import java.util.Locale;
import java.util.function.Function;

/**
 * The definition of a setting. Each exists once, as a constant that a {@link Section} has made.
 *
 * @param <T> the type of its value, which {@link SettingValues#get} returns
 */
public final class Setting<T> {
    private final Section.Draft<T> draft;
    private final Topic topic;
    private final SettingStatus status;
    private final String meaning;

    Setting(Section.Draft<T> draft, Topic topic, SettingStatus status, String meaning) {
        this.draft = draft;
        this.topic = topic;
        this.status = status;
        this.meaning = meaning;
    }

    /** The flag without dashes, also the key in a configuration file. */
    public String name() {
        return draft.name();
    }

    /** Its group in help and documentation. */
    public Topic topic() {
        return topic;
    }

    /** What its values look like. */
    public ValueType type() {
        return draft.type();
    }

    /** The value when nothing is given, as a user would write it. */
    public String defaultText() {
        return draft.defaultText();
    }

    /** What giving it does. */
    public SettingStatus status() {
        return status;
    }

    /** Its description in help and documentation. */
    public String meaning() {
        return meaning;
    }

    /** Whether etcd does not know it, so that there is no {@code ETCD_} variable for it. */
    public boolean own() {
        return topic == Topic.SHORT_FORMS;
    }

    /** Name of the environment variable with that prefix, such as {@code ETCD_DATA_DIR}. */
    public String variable(String prefix) {
        return prefix + name().toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Name in the configuration of the program, such as {@code metastore.data-dir}. */
    public String property() {
        return "metastore." + name();
    }

    /** Whether a value in canonical form is the default. */
    public boolean isDefault(String canonical) {
        return canonical.isEmpty() || canonical.equals(type().canonical(defaultText()));
    }

    /** Whether it can change while the member runs. */
    public boolean isReloadable() {
        return status == SettingStatus.RELOADABLE;
    }

    /** The value for a canonical text; an empty one stands for "not given". */
    T read(String canonical) {
        return draft.reader().apply(canonical);
    }

    /**
     * A setting with another name and no default, which is parsed and then replaced by this one.
     */
    Setting<String> alias(String name, ValueType type) {
        var alias = new Section.Draft<String>(draft.section(), name, type, "", Function.identity());
        return new Setting<>(alias, topic, status, meaning);
    }

    @Override
    public String toString() {
        return name();
    }
}
