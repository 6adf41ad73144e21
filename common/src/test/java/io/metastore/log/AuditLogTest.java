package io.metastore.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
    private static final Rotation ROTATION = new Rotation(100, 0, 0, false, false);

    @TempDir Path folder;

    @Test
    void each_line_is_an_object() throws IOException {
        Path file = folder.resolve("new").resolve("audit.log");
        try (AuditLog log = AuditLog.open(file.toString(), ROTATION)) {
            log.write(Map.of("user", "a\n\"b\""));
            log.write(Map.of("revision", 7L));
        }

        assertThat(file).hasContent("{\"user\":\"a\\n\\\"b\\\"\"}\n{\"revision\":7}");
        assertThat(Files.readString(file)).endsWith("\n");
    }

    @Test
    void a_name_cannot_control_the_terminal_of_a_reader() throws IOException {
        Path file = folder.resolve("audit.log");

        try (AuditLog log = AuditLog.open(file.toString(), ROTATION)) {
            log.write(Map.of("user", "a\u009b\u202eü"));
        }

        assertThat(Files.readString(file)).isEqualTo("{\"user\":\"a\\u009b\\u202eü\"}\n");
    }

    @Test
    void lines_are_dropped_and_counted_when_the_disk_is_too_slow() {
        CountDownLatch stuck = new CountDownLatch(1);
        OutputStream disk =
                new OutputStream() {
                    @Override
                    public void write(int one) throws IOException {
                        try {
                            stuck.await();
                        } catch (InterruptedException e) {
                            throw new IOException(e);
                        }
                    }
                };
        try (AuditLog log = new AuditLog(disk)) {
            int more = 5;
            for (int i = 0; i < AuditLog.WAITING_MAX + 1 + more; i++) {
                log.write(Map.of("line", i));
            }
            // The writer may have taken one line already.
            assertThat(log.dropped()).isBetween((long) more, more + 1L);
            stuck.countDown();
        }
    }

    @Test
    void the_next_line_says_how_many_are_missing() {
        var written = new ByteArrayOutputStream();
        OutputStream disk =
                new FilterOutputStream(written) {
                    @Override
                    public void write(byte[] line) throws IOException {
                        if (new String(line, StandardCharsets.UTF_8).contains("lost")) {
                            throw new IOException("the disk is full");
                        }
                        super.write(line);
                    }
                };

        try (AuditLog log = new AuditLog(disk)) {
            List.of("lost", "lost", "a", "b").forEach(user -> log.write(Map.of("user", user)));
        }

        assertThat(written.toString(StandardCharsets.UTF_8))
                .isEqualTo("{\"user\":\"a\",\"dropped_before\":2}\n{\"user\":\"b\"}\n");
    }

    @Test
    void nothing_happens_while_it_is_off() {
        AuditLog.OFF.write(Map.of("user", "a"));
        AuditLog.OFF.close();
        assertThat(AuditLog.OFF.isOn()).isFalse();
    }
}
