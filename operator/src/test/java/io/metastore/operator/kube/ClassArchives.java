package io.metastore.operator.kube;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Class archives halve the processor time of a start, and the tests start members and the operator
 * dozens of times. A JVM that cannot use an archive starts without it.
 */
final class ClassArchives {
    private static final long MINUTES_MAX = 5;

    private ClassArchives() {}

    /** Starts a program that was packaged as a JAR, with little memory and its class archive. */
    static List<String> command(Path archive, String... options) {
        return Stream.concat(
                        Stream.of(
                                java(),
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                // Otherwise each start copies the archive to another address.
                                "-XX:+UnlockDiagnosticVMOptions",
                                "-XX:ArchiveRelocationMode=0",
                                (archive.toString().endsWith(".aot")
                                                ? "-XX:AOTCache="
                                                : "-XX:SharedArchiveFile=")
                                        + archive,
                                "-Xlog:cds*=off,aot*=off"),
                        Stream.of(options))
                .toList();
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** The archive that the build has made for members. */
    static Path ofMember(Path jar) {
        return jar.resolveSibling("metastore.aot");
    }

    /** Records the classes of a start that ends because there is no API server. */
    static Path ofOperator(Path jar, Path directory) {
        Path archive = directory.resolve("operator.jsa");
        List<String> command = new ArrayList<>(List.of(java(), "-XX:+UseSerialGC"));
        command.addAll(List.of("-Xlog:disable", "-XX:ArchiveClassesAtExit=" + archive));
        command.add("-Dkubernetes.master=http://127.0.0.1:1");
        command.add("-Dkubernetes.request.retry.backoffLimit=0");
        command.add("-Dquarkus.http.port=0");
        command.addAll(List.of("-jar", jar.toString()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("KUBECONFIG", directory.resolve("none").toString());
        try {
            Files.createDirectories(directory);
            Process process =
                    builder.redirectOutput(directory.resolve("training.log").toFile()).start();
            if (!process.waitFor(MINUTES_MAX, TimeUnit.MINUTES)) {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return archive;
    }
}
