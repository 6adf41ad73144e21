package io.metastore.cli.archive;

import io.metastore.cli.Dispatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;

/**
 * The class path of most commands: {@code tools.jar}, next to {@code quarkus-run.jar}. gRPC and
 * protobuf look for optional classes, and the JVM then opens every library of the class path. With
 * the two hundred libraries of a member, this took a third of the time of a short command.
 */
final class ToolLibraries {
    /** The dependencies of the module {@code cli}, as Maven lists them. */
    private static final String DECLARED = "/io/metastore/cli/libraries.txt";

    /** The tables of commands and of settings name classes of all these. */
    private static final Set<String> MODULES =
            Set.of(
                    "io.metastore.metastore-cli",
                    "io.metastore.metastore-store",
                    "io.metastore.metastore-consensus",
                    "io.metastore.metastore-recovery");

    /** What {@code history} and {@code undo} need to read a continuous backup in a directory. */
    private static final Set<String> FOR_BACKUPS =
            Set.of(
                    "com.google.crypto.tink.tink",
                    "org.jboss.logging.jboss-logging",
                    "org.rocksdb.rocksdbjni");

    private ToolLibraries() {}

    /**
     * The part of the program's class path that commands need: our modules, and the declared
     * libraries.
     */
    static List<String> among(List<String> classPath) throws IOException {
        Set<String> declared = declared();
        return classPath.stream()
                .filter(jar -> jar.startsWith("app/") || declared.contains(withoutVersion(jar)))
                .toList();
    }

    /** The modules and the libraries of {@code cli}, each as {@code GROUP.ARTIFACT}. */
    static Set<String> declared() throws IOException {
        Set<String> declared = new HashSet<>(MODULES);
        declared.addAll(FOR_BACKUPS);
        try (InputStream list =
                Objects.requireNonNull(ToolLibraries.class.getResourceAsStream(DECLARED))) {
            for (String line :
                    new String(list.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                // group:artifact:type:version:scope
                String[] parts = line.strip().split(":", -1);
                if (parts.length > 2) {
                    declared.add(parts[0] + "." + parts[1]);
                }
            }
        }
        return declared;
    }

    /** Quarkus names a library {@code lib/FOLDER/GROUP.ARTIFACT-VERSION.jar}. */
    private static String withoutVersion(String jar) {
        return jar.substring(jar.lastIndexOf('/') + 1).replaceFirst("-[0-9].*", "");
    }

    /**
     * Writes {@code tools.jar}, and {@code tools.words} for the launcher. For the same program, the
     * JAR is always the same, because class archives depend on its time.
     *
     * @param program {@code quarkus-run.jar}
     */
    static void write(Path program) throws IOException {
        var attributes = new Attributes();
        try (var jar = new JarFile(program.toFile())) {
            attributes.putAll(jar.getManifest().getMainAttributes());
        }
        List<String> all =
                Arrays.asList(attributes.getValue(Attributes.Name.CLASS_PATH).split(" "));
        attributes.put(Attributes.Name.CLASS_PATH, String.join(" ", among(all)));
        attributes.put(Attributes.Name.MAIN_CLASS, "io.metastore.cli.Main");
        var manifest = new Manifest();
        manifest.getMainAttributes().putAll(attributes);
        Path unfinished = program.resolveSibling("tools.jar.part");
        try (OutputStream out = Files.newOutputStream(unfinished);
                var jar = new JarOutputStream(out)) {
            var entry = new ZipEntry(JarFile.MANIFEST_NAME);
            entry.setTime(0);
            jar.putNextEntry(entry);
            manifest.write(jar);
        }
        Files.setLastModifiedTime(unfinished, Files.getLastModifiedTime(program));
        Files.move(unfinished, program.resolveSibling("tools.jar"), StandardCopyOption.ATOMIC_MOVE);
        Files.writeString(unfinished, Dispatch.launcherWords());
        Files.move(
                unfinished, program.resolveSibling("tools.words"), StandardCopyOption.ATOMIC_MOVE);
    }
}
