import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.zip.GZIPOutputStream;

/**
 * Writes the descriptors of Kubernetes' own objects to a file, without the classes that they come
 * with. The build runs it from its source.
 */
final class KubernetesDescriptors {
    private static final String PACKAGE = "io/kubernetes/client/proto/";
    private static final String CLASS = ".class";

    private KubernetesDescriptors() {}

    /** Takes the path of the jar {@code client-java-proto} and that of the file. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Set<FileDescriptor> files = new LinkedHashSet<>();
        for (String name : classes(arguments[0])) {
            Object file = Class.forName(name).getMethod("getDescriptor").invoke(null);
            add((FileDescriptor) file, files);
        }
        FileDescriptorSet.Builder set = FileDescriptorSet.newBuilder();
        files.forEach(file -> set.addFile(file.toProto()));
        Path target = Path.of(arguments[1]);
        Files.createDirectories(target.getParent());
        var packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            set.build().writeTo(out);
        }
        // After a change of the file, Maven compiles all modules again that depend on this one.
        byte[] bytes = packed.toByteArray();
        if (!Files.exists(target) || !Arrays.equals(Files.readAllBytes(target), bytes)) {
            Files.write(target, bytes);
        }
    }

    private static List<String> classes(String jar) throws IOException {
        try (JarFile file = new JarFile(jar)) {
            return file.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> name.startsWith(PACKAGE) && name.endsWith(CLASS))
                    .filter(name -> !name.contains("$"))
                    .map(name -> name.substring(0, name.length() - CLASS.length()))
                    .map(name -> name.replace('/', '.'))
                    .sorted()
                    .toList();
        }
    }

    /** Adds the files that a file needs before it. */
    private static void add(FileDescriptor file, Set<FileDescriptor> files) {
        file.getDependencies().forEach(dependency -> add(dependency, files));
        files.add(file);
    }
}
