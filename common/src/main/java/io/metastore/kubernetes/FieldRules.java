package io.metastore.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How the fields of messages appear in JSON. The protobuf of Kubernetes contains zeros of fields
 * that its JSON leaves out, and some fields have other names. Only the Go types of Kubernetes say
 * which; {@code src/test/kube/fields.py} has taken the resource from them.
 */
final class FieldRules {
    private static final String RESOURCE = "fields.txt";

    /** Fields that are left out if they are zero, such as {@code core.v1.Container.tty}. */
    private static final Set<String> OMITTED = new HashSet<>();

    /** The names in JSON of fields that have another one in protobuf. */
    private static final Map<String, String> RENAMED = new HashMap<>();

    /** For each message, the names in JSON of the fields that are null if they are missing. */
    private static final Map<String, List<String>> NULLS = new HashMap<>();

    /** Building a name takes longer than skipping its field in a search. */
    private static final Map<FieldDescriptor, String> NAMES = new ConcurrentHashMap<>();

    static {
        load();
    }

    private FieldRules() {}

    private static void load() {
        InputStream resource = FieldRules.class.getResourceAsStream(RESOURCE);
        if (resource == null) {
            throw new IllegalStateException("the program was built without " + RESOURCE);
        }
        try (var lines =
                new BufferedReader(new InputStreamReader(resource, StandardCharsets.UTF_8))) {
            lines.lines().forEach(FieldRules::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A line has a message and its fields, as the script describes. */
    private static void add(String line) {
        String[] words = line.split(" ", -1);
        for (String field : Arrays.asList(words).subList(1, words.length)) {
            int equals = field.indexOf('=');
            if (field.startsWith("+")) {
                NULLS.computeIfAbsent(words[0], message -> new ArrayList<>())
                        .add(field.substring(1));
            } else if (equals < 0) {
                OMITTED.add(words[0] + "." + field);
            } else {
                RENAMED.put(
                        words[0] + "." + field.substring(0, equals), field.substring(equals + 1));
            }
        }
    }

    /** Whether the JSON of Kubernetes has no such field because of its value. */
    static boolean isLeftOut(FieldDescriptor field, Object value) {
        return isZero(value) && OMITTED.contains(name(field));
    }

    private static boolean isZero(Object value) {
        if (value instanceof Number number) {
            return number.doubleValue() == 0;
        }
        return value.equals("")
                || value.equals(false)
                || value.equals(ByteString.EMPTY)
                || (value instanceof Message message && message.getAllFields().isEmpty());
    }

    /** The names in JSON of the fields of a message that are null if they are missing. */
    static List<String> nulls(Message message) {
        return NULLS.getOrDefault(
                Schema.endOf(message.getDescriptorForType().getFullName()), List.of());
    }

    static String jsonName(FieldDescriptor field) {
        return RENAMED.getOrDefault(name(field), field.getName());
    }

    private static String name(FieldDescriptor field) {
        return NAMES.computeIfAbsent(
                field,
                each ->
                        Schema.endOf(each.getContainingType().getFullName())
                                + "."
                                + each.getName());
    }
}
