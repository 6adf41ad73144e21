package io.metastore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.SavedAs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * How init's install.sh reads backup.env. The programs that would change this machine are replaced;
 * the tier "production" of .ci/long runs it with real members.
 */
@Tag("real-time")
final class InstallScriptTest {
    private static final String STAND_INS =
            """
            id() { echo 0; }
            chgrp() { :; }
            systemctl() { :; }
            metastore() { printenv ETCDCTL_ENDPOINTS ETCDCTL_CERT ETCDCTL_PASSWORD >seen; }
            """;
    private static final String SETTINGS =
            """
            LOCATION=/backups
            ETCDCTL_ENDPOINTS=replaced
            ETCDCTL_ENDPOINTS="https://m1:2379"
            ; ETCDCTL_ENDPOINTS=don't
              ETCDCTL_CERT = /my files/$(id) #1.crt\s
            ETCDCTL_PASSWORD='a"\\b'"c'\\"\\$`id`ü"
            """;

    @TempDir Path directory;

    @ParameterizedTest
    @EnumSource(names = {"CLEAN", "MARKED", "CRLF", "CR", "WITHOUT_LAST_LINE_FEED"})
    void commands_get_the_values_that_systemd_gives_the_agent(SavedAs form) throws Exception {
        assertThat(install(form.bytes("# a=b\n" + SETTINGS))).isZero();

        assertThat(Files.readString(directory.resolve("seen")))
                .isEqualTo("https://m1:2379\n/my files/$(id) #1.crt\na\"\\bc'\"$`id`ü\n");
    }

    @ParameterizedTest
    @CsvSource({"POWERSHELL, only UTF-8", "UNMARKED_UTF_16, only UTF-8", "MARKED, byte order mark"})
    void file_that_systemd_would_misread_changes_nothing(SavedAs form, String cause)
            throws Exception {
        assertThat(install(form.bytes(SETTINGS))).isOne();

        assertThat(Files.readString(directory.resolve("log"))).contains(cause);
        assertThat(directory.resolve("etc/ca.crt")).doesNotExist();
    }

    private int install(byte[] settings) throws Exception {
        Path etc = Files.createDirectory(directory.resolve("etc"));
        Files.writeString(etc.resolve("backup.env"), "LOCATION=\"\"\r\n");
        Files.write(directory.resolve("backup.env"), settings);
        Files.createFile(directory.resolve("ca.crt"));
        Files.createFile(directory.resolve("root.key"));
        Path script = directory.resolve("install.sh");
        try (var original = Main.class.getResourceAsStream("tool/init/install.sh")) {
            Files.writeString(
                    script,
                    STAND_INS
                            + new String(original.readAllBytes(), UTF_8)
                                    .replace("/etc/metastore", "etc"));
        }
        Process process =
                new ProcessBuilder("sh", script.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
