package io.metastore.cli.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;

/**
 * The class path of most commands: {@code tools.jar}, next to {@code quarkus-run.jar}. gRPC and
 * protobuf look for optional classes, and the JVM then opens every library of the class path. With
 * the two hundred libraries of a member, this took a third of the time of a short command.
 */
final class ToolLibraries {
    private static final Pattern NEEDED =
            Pattern.compile(
                    "(.*[./])?(metastore-(service|api|client|common|cli)|bcp(kix|rov)-jdk18on|bcutil-jdk18on"
                            + "|failureaccess|guava|grpc-(api|context|core|netty|protobuf"
                            + "|protobuf-lite|stub|util)|gson|jackson-(annotations|core|databind)"
                            + "|netty-(buffer|codec|codec-http|codec-http2|common|handler|resolver"
                            + "|transport|transport-native-unix-common)|jspecify|perfmark-api|picocli"
                            + "|protobuf-java|snakeyaml)-[0-9][^/]*\\.jar");

    private ToolLibraries() {}

    /** Whether commands need this JAR of the program. */
    static boolean contain(String jar) {
        return NEEDED.matcher(jar).matches();
    }

    /**
     * Writes {@code tools.jar}. For the same program, the file is always the same, because class
     * archives depend on its time.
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
        attributes.put(
                Attributes.Name.CLASS_PATH,
                all.stream().filter(ToolLibraries::contain).collect(Collectors.joining(" ")));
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
    }
}
