package io.metastore.tests.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The packaged MetaStore program, run with the same Java as the tests. */
public final class Program {

    private Program() {}

    /** The file that is started; the libraries are next to it. */
    public static Path jar() {
        return Product.existing("e2e.metastore.jar").toAbsolutePath().normalize();
    }

    /**
     * The command before the arguments of a server or tool.
     *
     * @param options the JVM options
     */
    public static List<String> command(String... options) {
        return command(jar(), options);
    }

    /** The same for the released program in the directory {@code -De2e.release}. */
    static List<String> release(String... options) {
        Path jar = releaseDirectory().resolve("service/target/quarkus-app/quarkus-run.jar");
        if (!Files.isRegularFile(jar)) {
            throw new IllegalStateException("-De2e.release has no program: " + jar);
        }
        return command(jar, options);
    }

    private static Path releaseDirectory() {
        String directory = System.getProperty("e2e.release", "");
        if (directory.isBlank()) {
            throw new IllegalStateException(
                    "-De2e.release=<what src/test/builders/build.sh release prints> is missing");
        }
        return Path.of(directory).toAbsolutePath().normalize();
    }

    private static List<String> command(Path jar, String... options) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Many processes share few cores, and these tests do not measure peak performance.
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        // Otherwise the JVM copies the class archive to another address at each start.
        command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0"));
        // As in the launcher. Otherwise Java warns of two libraries on the error output.
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.addAll(archive(jar));
        command.addAll(hostNames());
        command.addAll(List.of(options));
        command.addAll(List.of("-jar", jar.toString()));
        return command;
    }

    /** The options that let another JVM resolve the same host names as this one. */
    public static List<String> hostNames() {
        String file = System.getProperty("jdk.net.hosts.file");
        return file == null ? List.of() : List.of("-Djdk.net.hosts.file=" + file);
    }

    /** The class archive from the build. It halves the CPU time of a start. */
    private static List<String> archive(Path program) {
        Path archive = program.resolveSibling("metastore.aot");
        if (!isUsable(archive, program)) {
            return List.of();
        }
        // If the program has changed since, the JVM ignores the archive. It must not print a
        // warning, because some tests check the whole output of a tool.
        return List.of("-XX:AOTCache=" + archive, "-Xlog:aot*=off");
    }

    /** The archive only works with this Java version and the program next to it. */
    private static boolean isUsable(Path archive, Path program) {
        try {
            Path maker = archive.resolveSibling(archive.getFileName() + ".java");
            return Files.exists(archive)
                    && Files.readString(maker)
                            .strip()
                            .equals(System.getProperty("java.runtime.version") + " " + program);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
