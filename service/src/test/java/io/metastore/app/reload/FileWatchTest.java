package io.metastore.app.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileWatchTest {
    @Test
    void a_change_counts_once_and_only_when_the_file_has_come_to_rest(@TempDir Path directory)
            throws IOException {
        Path file = directory.resolve("overrides");
        var changes = new AtomicInteger();
        var watch = new FileWatch(file, changes::incrementAndGet);
        watch.tick();
        watch.tick();
        assertThat(changes).hasValue(1);

        Files.writeString(file, "max-txn-ops: 1");
        watch.tick();
        Files.writeString(file, "max-txn-ops: 1000");
        watch.tick();
        assertThat(changes).hasValue(1);
        watch.tick();
        watch.tick();
        assertThat(changes).hasValue(2);

        Files.delete(file);
        watch.tick();
        watch.tick();
        assertThat(changes).hasValue(3);
    }
}
