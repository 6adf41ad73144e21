package io.metastore.kubernetes;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** The messages of Kubernetes. The build takes their descriptors from Kubernetes' Java client. */
final class Schema {
    private static final String RESOURCE = "descriptors.gz";

    private static final int KEY_PARTS = 3;

    /** The last three parts of each full name, such as {@code apps.v1.Deployment}. */
    private static final Map<String, Descriptor> MESSAGES = load();

    private Schema() {}

    /** The message around each object. */
    static Descriptor envelope() {
        return MESSAGES.get("pkg.runtime.Unknown");
    }

    /** The message of an object, or null if its kind is not built in or newer than the build. */
    static @Nullable Descriptor find(String apiVersion, String kind) {
        int slash = apiVersion.indexOf('/');
        String group = slash < 0 ? "core" : apiVersion.substring(0, slash);
        String version = apiVersion.substring(slash + 1);
        return MESSAGES.get(packageOf(group) + "." + version + "." + kind);
    }

    private static String packageOf(String group) {
        if (group.equals("internal.apiserver.k8s.io")) {
            return "apiserverinternal";
        }
        int dot = group.indexOf('.');
        // Other groups with a dot belong to custom resources.
        return dot > 0 && group.endsWith(".k8s.io") ? group.substring(0, dot) : group;
    }

    private static Map<String, Descriptor> load() {
        try (InputStream resource = Schema.class.getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IllegalStateException("the program was built without " + RESOURCE);
            }
            return messages(FileDescriptorSet.parseFrom(new GZIPInputStream(resource)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (DescriptorValidationException e) {
            throw new IllegalStateException(RESOURCE + " is damaged", e);
        }
    }

    /** Each file comes after those that it needs. */
    private static Map<String, Descriptor> messages(FileDescriptorSet set)
            throws DescriptorValidationException {
        Map<String, FileDescriptor> files = new HashMap<>();
        Map<String, Descriptor> messages = new HashMap<>();
        for (FileDescriptorProto proto : set.getFileList()) {
            FileDescriptor[] dependencies =
                    proto.getDependencyList().stream()
                            .map(files::get)
                            .toArray(FileDescriptor[]::new);
            FileDescriptor file = FileDescriptor.buildFrom(proto, dependencies);
            files.put(proto.getName(), file);
            file.getMessageTypes().forEach(type -> messages.put(endOf(type.getFullName()), type));
        }
        return Map.copyOf(messages);
    }

    /** The last three parts of a full name. */
    static String endOf(String fullName) {
        int dot = fullName.lastIndexOf('.');
        for (int parts = 1; parts < KEY_PARTS; parts++) {
            dot = fullName.lastIndexOf('.', dot - 1);
        }
        return fullName.substring(dot + 1);
    }
}
