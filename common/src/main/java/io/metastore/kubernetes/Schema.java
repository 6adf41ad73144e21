package io.metastore.kubernetes;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages of Kubernetes, and how their fields appear in its JSON. {@code
 * src/test/kube/schema.py} writes the resource, and describes its format. Any thread.
 */
final class Schema {
    /** How a field appears in JSON. */
    enum Rule {
        /** It is there if the protobuf has it. */
        PLAIN,
        /** It is left out if it is zero. */
        OMIT,
        /** It is null if it is missing. */
        NULL,
        /** Its fields appear in its place. */
        INLINE,
        /** It is a list that appears in the place of its message. */
        ONLY
    }

    private static final String RESOURCE = "schema.txt";
    private static final Map<String, FieldDescriptorProto.Type> SCALARS =
            Map.of(
                    "bool", FieldDescriptorProto.Type.TYPE_BOOL,
                    "bytes", FieldDescriptorProto.Type.TYPE_BYTES,
                    "double", FieldDescriptorProto.Type.TYPE_DOUBLE,
                    "int32", FieldDescriptorProto.Type.TYPE_INT32,
                    "int64", FieldDescriptorProto.Type.TYPE_INT64,
                    "string", FieldDescriptorProto.Type.TYPE_STRING);
    private static final Schema ALL = new Schema();

    /**
     * @param name without the package
     * @param rules in the order of the fields
     */
    private record Shape(String name, List<Rule> rules) {}

    /** In the order of the messages. */
    private final List<Shape> shapes = new ArrayList<>();

    private final FileDescriptor file;

    /** In the order of the messages. */
    private final List<List<FieldDescriptor>> nullable;

    private Schema() {
        var messages = FileDescriptorProto.newBuilder().setName(RESOURCE);
        try (InputStream resource = Schema.class.getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IllegalStateException("the program was built without " + RESOURCE);
            }
            new String(resource.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> messages.addMessageType(message(line.split(" ", -1))));
            file = FileDescriptor.buildFrom(messages.build(), new FileDescriptor[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (DescriptorValidationException e) {
            throw new IllegalStateException(RESOURCE + " is damaged", e);
        }
        nullable = file.getMessageTypes().stream().map(this::findNullable).toList();
    }

    private List<FieldDescriptor> findNullable(Descriptor type) {
        List<Rule> rules = shapes.get(type.getIndex()).rules();
        return type.getFields().stream()
                .filter(field -> rules.get(field.getIndex()) == Rule.NULL)
                .toList();
    }

    /** The message of an object, or null if its kind is not built in or newer than the schema. */
    static @Nullable Descriptor find(String apiVersion, String kind) {
        int slash = apiVersion.indexOf('/');
        String group = slash < 0 ? "core" : apiVersion.substring(0, slash);
        String version = apiVersion.substring(slash + 1);
        Descriptor own =
                ALL.file.findMessageTypeByName(packageOf(group) + "_" + version + "_" + kind);
        // The core group also has the kinds that all groups share, such as Status.
        return own == null && apiVersion.equals("v1")
                ? ALL.file.findMessageTypeByName("meta_v1_" + kind)
                : own;
    }

    /** The name of a message without its package, such as {@code Pod}. */
    static String name(Descriptor type) {
        return ALL.shapes.get(type.getIndex()).name();
    }

    static Rule rule(FieldDescriptor field) {
        return ALL.shapes.get(field.getContainingType().getIndex()).rules().get(field.getIndex());
    }

    /** The fields with the rule {@link Rule#NULL}. */
    static List<FieldDescriptor> nullable(Descriptor type) {
        return ALL.nullable.get(type.getIndex());
    }

    private static String packageOf(String group) {
        if (group.equals("internal.apiserver.k8s.io")) {
            return "apiserverinternal";
        }
        int dot = group.indexOf('.');
        // Other groups with a dot belong to custom resources.
        return dot > 0 && group.endsWith(".k8s.io") ? group.substring(0, dot) : group;
    }

    /** All messages are in one package of protobuf, with names such as {@code core_v1_Pod}. */
    private DescriptorProto message(String[] words) {
        String name = words[0].replace('.', '_');
        String home = name.substring(0, words[0].lastIndexOf('.') + 1);
        var message = DescriptorProto.newBuilder().setName(name);
        List<Rule> rules = new ArrayList<>();
        for (int i = 1; i < words.length; i++) {
            String[] parts = words[i].split(":", -1);
            addField(message, parts, home);
            rules.add(
                    parts.length > 3
                            ? Rule.valueOf(parts[3].toUpperCase(Locale.ROOT))
                            : Rule.PLAIN);
        }
        shapes.add(new Shape(name.substring(home.length()), rules));
        return message.build();
    }

    private static void addField(DescriptorProto.Builder message, String[] parts, String home) {
        int number = Integer.parseInt(parts[0]);
        String[] names = parts[1].split("=", -1);
        String type = parts[2];
        FieldDescriptorProto.Builder field;
        if (type.startsWith("{}")) {
            String entry = "Entry" + number;
            message.addNestedTypeBuilder()
                    .setName(entry)
                    .setOptions(MessageOptions.newBuilder().setMapEntry(true))
                    .addField(typed("string", home).setName("key").setNumber(1))
                    .addField(typed(type.substring(2), home).setName("value").setNumber(2));
            field = typed(entry, message.getName() + ".").setLabel(Label.LABEL_REPEATED);
        } else if (type.startsWith("[]")) {
            field = typed(type.substring(2), home).setLabel(Label.LABEL_REPEATED);
        } else {
            field = typed(type, home);
        }
        message.addField(
                field.setNumber(number).setName(names[0]).setJsonName(names[names.length - 1]));
    }

    private static FieldDescriptorProto.Builder typed(String type, String home) {
        var field = FieldDescriptorProto.newBuilder().setLabel(Label.LABEL_OPTIONAL);
        FieldDescriptorProto.Type scalar = SCALARS.get(type);
        if (scalar != null) {
            return field.setType(scalar);
        }
        String name = type.contains(".") ? type.replace('.', '_') : home + type;
        return field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName("." + name);
    }
}
