package io.metastore.cli.flags;

import com.google.protobuf.ByteString;
import io.metastore.text.GoDuration;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The arguments of a command: its flags and the words between them. Flags and words can be mixed,
 * and {@code --} ends the flags, as in Go's package pflag.
 */
public final class Arguments {
    /** Variables such as {@code ETCDCTL_ENDPOINTS} set the flags of all commands. */
    private static final String VARIABLE_PREFIX = "ETCDCTL_";

    private final Map<String, Flag> flags = new HashMap<>();

    /** Values from environment variables. */
    private final Map<String, String> defaults = new HashMap<>();

    private final Map<String, List<String>> values = new HashMap<>();
    private final List<String> words = new ArrayList<>();
    private int separator = -1;

    private Arguments(Collection<Flag> known) {
        known.forEach(flag -> flags.put(flag.name(), flag));
    }

    /**
     * Reads the arguments.
     *
     * @throws CommandFailure for an unknown flag or a value of the wrong type
     */
    public static Arguments parse(List<String> written, Collection<Flag> known) {
        Arguments arguments = new Arguments(known);
        Deque<String> rest = new ArrayDeque<>(written);
        while (!rest.isEmpty()) {
            String argument = rest.removeFirst();
            if (argument.equals("--")) {
                arguments.separator = arguments.words.size();
                arguments.words.addAll(rest);
                break;
            } else if (argument.startsWith("--")) {
                arguments.longFlag(argument.substring(2), rest);
            } else if (argument.startsWith("-") && argument.length() > 1) {
                arguments.letters(argument.substring(1), rest);
            } else {
                arguments.words.add(argument);
            }
        }
        return arguments;
    }

    private void longFlag(String text, Deque<String> rest) {
        int equals = text.indexOf('=');
        String name = equals < 0 ? text : text.substring(0, equals);
        Flag flag = flags.get(name);
        if (flag == null) {
            throw new CommandFailure(ExitCodes.ERROR, "unknown flag: --" + name);
        }
        if (equals >= 0) {
            set(flag, text.substring(equals + 1));
        } else if (flag.kind() == Flag.Kind.BOOL) {
            set(flag, "true");
        } else if (flag.equals(Flag.PREFIX)
                && !words.isEmpty()
                && (rest.isEmpty() || rest.getFirst().startsWith("-"))) {
            // As with get, it says that the argument is a prefix.
            return;
        } else if (rest.isEmpty()) {
            throw new CommandFailure(ExitCodes.ERROR, "flag needs an argument: --" + name);
        } else {
            set(flag, rest.removeFirst());
        }
    }

    /** Several short flags can follow one dash; the last one may have a value. */
    private void letters(String letters, Deque<String> rest) {
        for (int i = 0; i < letters.length(); i++) {
            Flag flag = withLetter(letters.charAt(i), letters);
            String value = letters.substring(i + 1);
            if (value.startsWith("=")) {
                set(flag, value.substring(1));
                return;
            }
            if (flag.kind() == Flag.Kind.BOOL) {
                set(flag, "true");
                continue;
            }
            if (value.isEmpty() && rest.isEmpty()) {
                throw new CommandFailure(
                        ExitCodes.ERROR,
                        "flag needs an argument: '%s' in -%s".formatted(flag.letter(), letters));
            }
            set(flag, value.isEmpty() ? rest.removeFirst() : value);
            return;
        }
    }

    private Flag withLetter(char letter, String letters) {
        return flags.values().stream()
                .filter(flag -> flag.letter() == letter && letter != ' ')
                .findFirst()
                .orElseThrow(
                        () ->
                                new CommandFailure(
                                        ExitCodes.ERROR,
                                        "unknown shorthand flag: '%s' in -%s"
                                                .formatted(letter, letters)));
    }

    private void set(Flag flag, String value) {
        flag.check(value);
        values.computeIfAbsent(flag.name(), name -> new ArrayList<>()).add(value);
    }

    /** Reads the values of flags that are not given from environment variables. */
    public void readVariables(Collection<Flag> global, Map<String, String> environment) {
        for (Flag flag : global) {
            String name = flag.name().toUpperCase(Locale.ROOT).replace('-', '_');
            String value = environment.getOrDefault(VARIABLE_PREFIX + name, "");
            if (!value.isEmpty()) {
                flag.check(value);
                defaults.put(flag.name(), value);
            }
        }
    }

    /** A copy with another value for a flag. */
    public Arguments with(String flag, String value) {
        Arguments copy = new Arguments(flags.values());
        copy.values.putAll(values);
        copy.defaults.putAll(defaults);
        copy.values.put(flag, List.of(value));
        copy.words.addAll(words);
        copy.separator = separator;
        return copy;
    }

    /** The given ones of these flags, as they can be passed to another command. */
    public List<String> given(Collection<Flag> some) {
        return some.stream()
                .filter(flag -> isGiven(flag.name()))
                .map(flag -> "--" + flag.name() + "=" + text(flag.name()))
                .toList();
    }

    /** Whether a flag is on the command line. */
    public boolean isGiven(String flag) {
        return values.containsKey(flag);
    }

    public String text(String flag) {
        List<String> given = values.get(flag);
        return given == null
                ? defaults.getOrDefault(flag, named(flag).defaultValue())
                : given.get(given.size() - 1);
    }

    public boolean isOn(String flag) {
        return GoBoolean.parse(text(flag));
    }

    public long number(String flag) {
        return Long.parseLong(text(flag));
    }

    /** The values of a flag that can be given several times. */
    public List<Long> numbers(String flag) {
        return values.getOrDefault(flag, List.of()).stream().map(Long::parseLong).toList();
    }

    /** The values of a flag that can be given several times. */
    public List<String> texts(String flag) {
        return List.copyOf(values.getOrDefault(flag, List.of()));
    }

    public Duration duration(String flag) {
        return GoDuration.parse(text(flag));
    }

    private Flag named(String name) {
        Flag flag = flags.get(name);
        if (flag == null) {
            throw new IllegalStateException("no flag " + name);
        }
        return flag;
    }

    /** All words, without flags. */
    public List<String> words() {
        return List.copyOf(words);
    }

    /** The only word, or the value of {@link Flag#PREFIX}. Empty without both. */
    public ByteString prefix() {
        String flag = Flag.PREFIX.name();
        var given =
                words(
                        count -> count <= (isGiven(flag) ? 0 : 1),
                        "at most one prefix is allowed; put quotes around a prefix or a time with spaces");
        return Numbers.bytes(given.isEmpty() ? text(flag) : given.get(0));
    }

    /**
     * The same for a command that must not take all keys by accident.
     *
     * @throws CommandFailure with this message if there is none
     */
    public ByteString prefix(String message) {
        if (words.isEmpty() && !isGiven(Flag.PREFIX.name())) {
            throw CommandFailure.arguments(message);
        }
        return prefix();
    }

    /** The words before {@code --}, or all words if there is none. */
    public List<String> wordsBeforeSeparator() {
        return separator < 0 ? words() : List.copyOf(words.subList(0, separator));
    }

    /** The words after {@code --}. */
    public List<String> wordsAfterSeparator() {
        return separator < 0 ? List.of() : List.copyOf(words.subList(separator, words.size()));
    }

    public boolean hasSeparator() {
        return separator >= 0;
    }

    /**
     * Checks the number of words.
     *
     * @throws CommandFailure with this message if it is wrong
     */
    public List<String> words(Predicate<Integer> count, String message) {
        if (!count.test(words.size())) {
            throw CommandFailure.arguments(message);
        }
        return words();
    }
}
