package io.metastore.cli.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
final class ClassArchiveTest {
    private static final int SECONDS_MAX = 60;

    /** Otherwise, members would start slowly until the next day. */
    @Test
    void an_interrupted_archive_leaves_nothing(@TempDir Path directory) throws Exception {
        Path jar = program(directory);
        Path temporary = Files.createDirectory(directory.resolve("temporary"));
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Djava.io.tmpdir=" + temporary,
                                "-cp",
                                jar.toString(),
                                ClassArchive.class.getName())
                        .inheritIO()
                        .start();
        try {
            awaitMember(temporary);
            process.toHandle().destroy();
            assertThat(process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(temporary).isEmptyDirectory();
        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder(
                        "metastore.archive.lock",
                        "program.jar",
                        "temporary",
                        "tools.jar",
                        "tools.words");
    }

    private static void awaitMember(Path temporary) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
        while (!runs(temporary)) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private static boolean runs(Path temporary) throws IOException {
        try (var members = Files.list(temporary)) {
            return members.anyMatch(member -> member.resolve("log").toFile().length() > 0);
        }
    }

    /** A program with the class path of this test, whose member does nothing. */
    private static Path program(Path directory) throws IOException {
        var manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, Idle.class.getName());
        attributes.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(Collectors.joining(" ")));
        Path jar = directory.resolve("program.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    static final class Idle {
        private Idle() {}

        public static void main(String[] arguments) throws InterruptedException {
            System.out.println("started");
            Thread.currentThread().join();
        }
    }
}
