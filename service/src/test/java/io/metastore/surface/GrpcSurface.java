package io.metastore.surface;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Everything of the proto files that a client on the wire can notice. */
final class GrpcSurface {
    private final Surface surface;

    GrpcSurface(Surface surface) {
        this.surface = surface;
    }

    void addAll(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".proto")).toList()) {
                String name =
                        option(file, "java_package") + "." + option(file, "java_outer_classname");
                Internals generated = Internals.of(name.substring("io.metastore.".length()));
                add((FileDescriptor) generated.callStatic("getDescriptor"));
            }
        }
    }

    private static String option(Path file, String name) throws IOException {
        Matcher option = Pattern.compile(name + " = \"(.*)\"").matcher(Files.readString(file));
        if (!option.find()) {
            throw new IllegalStateException(file + " needs the option " + name);
        }
        return option.group(1);
    }

    private void add(FileDescriptor file) {
        file.getServices().forEach(this::add);
        file.getMessageTypes().forEach(this::add);
        file.getEnumTypes().forEach(this::add);
    }

    private void add(ServiceDescriptor service) {
        for (MethodDescriptor method : service.getMethods()) {
            surface.offers(
                    "grpc method " + method.getFullName(),
                    "request "
                            + stream(method.isClientStreaming())
                            + method.getInputType().getFullName(),
                    "response "
                            + stream(method.isServerStreaming())
                            + method.getOutputType().getFullName());
        }
    }

    private static String stream(boolean streaming) {
        return streaming ? "stream " : "";
    }

    private void add(Descriptor message) {
        surface.offers("grpc message " + message.getFullName());
        message.getFields().forEach(this::add);
        message.getEnumTypes().forEach(this::add);
        message.getNestedTypes().forEach(this::add);
    }

    private void add(FieldDescriptor field) {
        OneofDescriptor oneof = field.getRealContainingOneof();
        surface.offers(
                "grpc field " + field.getFullName(),
                "number " + field.getNumber(),
                "type %s%s%s"
                        .formatted(
                                field.isRepeated() ? "repeated " : "",
                                type(field),
                                oneof == null ? "" : " in " + oneof.getName()));
    }

    private static String type(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private void add(EnumDescriptor choice) {
        for (EnumValueDescriptor value : choice.getValues()) {
            surface.offers("grpc enum " + value.getFullName(), "number " + value.getNumber());
        }
    }
}
