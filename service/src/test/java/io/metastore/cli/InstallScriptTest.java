package io.metastore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.SavedAs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How init's install.sh reads and judges backup.env. The programs that would change this machine
 * are replaced; the tier "production" of .ci/long runs it with real members.
 */
@Tag("real-time")
final class InstallScriptTest {
    private static final String STAND_INS =
            """
            id() { echo 0; }
            chgrp() { :; }
            systemctl() { [ "$1" != is-active ]; }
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
    @CsvSource({"POWERSHELL, only UTF-8", "MARKED, byte order mark"})
    void file_that_systemd_would_misread_changes_nothing(SavedAs form, String cause)
            throws Exception {
        assertThat(install(form.bytes(SETTINGS))).isOne();

        assertThat(Files.readString(directory.resolve("log"))).contains(cause);
        assertThat(directory.resolve("etc/ca.crt")).doesNotExist();
    }

    @Test
    void file_in_unmarked_utf_16_changes_nothing() throws Exception {
        assertThat(install(SETTINGS.getBytes(StandardCharsets.UTF_16LE))).isOne();

        assertThat(Files.readString(directory.resolve("log"))).contains("only UTF-8");
        assertThat(directory.resolve("etc/ca.crt")).doesNotExist();
    }

    @Test
    void backup_on_the_disk_of_the_data_changes_nothing() throws Exception {
        assertThat(installOnMember(directory.resolve("backups/prod").toString())).isOne();

        assertThat(Files.readString(directory.resolve("log"))).contains("on the same disk");
        assertThat(directory.resolve("etc/ca.crt")).doesNotExist();
    }

    /** Nothing is written to /dev, which only stands for another file system. */
    @ParameterizedTest
    @ValueSource(strings = {"/dev/backups", "s3://backups/prod"})
    void member_may_run_the_agent_of_a_backup_elsewhere(String location) throws Exception {
        assertThat(installOnMember(location)).isZero();
    }

    private int installOnMember(String location) throws Exception {
        String settings = "name: m1\ninitial-cluster: m1\ndata-dir: " + directory.resolve("data");
        Files.writeString(directory.resolve("metastore.yaml"), settings + "\n");
        return install(("LOCATION=" + location + "\n").getBytes(UTF_8), "--files-only");
    }

    private int install(byte[] settings, String... flags) throws Exception {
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
                                    .replace("/etc/metastore", "etc")
                                    .replace("/var/lib/metastore", "lib"));
        }
        List<String> command = new ArrayList<>(List.of("sh", script.toString()));
        command.addAll(List.of(flags));
        Process process =
                new ProcessBuilder(command)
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
