package io.metastore.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Defines the settings of one topic, and lists them in the order of their definitions. A definition
 * begins with a type and a name, may go on with a default, and ends with a status and the meaning.
 * Only the initializer of the class that holds the constants adds to a section.
 */
final class Section {
    private final Topic topic;
    private final List<Setting<?>> settings = new ArrayList<>();

    Section(Topic topic) {
        this.topic = topic;
    }

    List<Setting<?>> settings() {
        return List.copyOf(settings);
    }

    Draft<String> text(String name) {
        return draft(name, new ValueType.Text("any text"), Function.identity());
    }

    Draft<Path> path(String name) {
        return draft(name, new ValueType.Text("any path"), Path::of);
    }

    Draft<List<String>> list(String name) {
        return draft(name, new ValueType.Text("any list"), Section::items);
    }

    /** A list such as {@code a=1,b=2}, which the code that uses it takes apart and checks. */
    Draft<String> pairs(String name) {
        return draft(name, new ValueType.Text("any list"), Function.identity());
    }

    Draft<Boolean> bool(String name) {
        return draft(name, new ValueType.Flag(), Boolean::valueOf);
    }

    Draft<Integer> count(String name, int min, int max) {
        return draft(name, new ValueType.Whole(min, max), Integer::valueOf);
    }

    Draft<Long> whole(String name, long min, long max) {
        return draft(name, new ValueType.Whole(min, max), Long::valueOf);
    }

    Draft<Duration> duration(String name) {
        return draft(name, new ValueType.Span(), Duration::parse);
    }

    Draft<List<URI>> urls(String name) {
        return draft(
                name,
                new ValueType.Urls(),
                text -> text.isEmpty() ? List.of() : List.copyOf(UrlList.parse(text)));
    }

    /** One of several words, which is passed on as it is written. */
    Draft<String> word(String name, String... words) {
        return draft(name, new ValueType.Choice(List.of(words)), Function.identity());
    }

    /** One of the constants of an enum, which users write in lower case and with hyphens. */
    <E extends Enum<E>> Draft<E> choice(String name, E[] constants) {
        List<String> words = new ArrayList<>();
        for (E constant : constants) {
            words.add(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
        return draft(name, new ValueType.Choice(words), word -> constants[words.indexOf(word)]);
    }

    private <T> Draft<T> draft(String name, ValueType type, Function<String, T> reader) {
        return new Draft<>(this, name, type, "", reader);
    }

    private static List<String> items(String text) {
        return Arrays.stream(text.split(",", -1)).filter(part -> !part.isEmpty()).toList();
    }

    /**
     * A definition that still lacks its {@link SettingStatus} and its meaning.
     *
     * @param reader makes the value from the canonical text that was given, which is empty if none
     *     was
     */
    record Draft<T>(
            Section section,
            String name,
            ValueType type,
            String defaultText,
            Function<String, T> reader) {

        /** Sets the default, as a user would write it. */
        Draft<T> byDefault(String text) {
            return new Draft<>(
                    section,
                    name,
                    type,
                    text,
                    given -> reader.apply(given.isEmpty() ? type.canonical(text) : given));
        }

        /** The setting has no value unless one is given. */
        Draft<Optional<T>> optional() {
            return derivedByDefault("");
        }

        /**
         * Like {@link #optional}, and the help shows how the default follows from other settings.
         */
        Draft<Optional<T>> derivedByDefault(String shown) {
            return new Draft<>(
                    section,
                    name,
                    type,
                    shown,
                    given -> given.isEmpty() ? Optional.empty() : Optional.of(reader.apply(given)));
        }

        Setting<T> effective(String meaning) {
            return add(SettingStatus.EFFECTIVE, meaning);
        }

        Setting<T> reloadable(String meaning) {
            return add(SettingStatus.RELOADABLE, meaning);
        }

        Setting<T> accepted(String meaning) {
            return add(SettingStatus.ACCEPTED, meaning);
        }

        Setting<T> blocked(String meaning) {
            return add(SettingStatus.BLOCKED, meaning);
        }

        private Setting<T> add(SettingStatus status, String meaning) {
            var setting = new Setting<>(this, section.topic, status, meaning);
            section.settings.add(setting);
            return setting;
        }
    }
}
