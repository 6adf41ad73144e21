package io.metastore.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Damage;
import io.metastore.bbolt.CorruptBoltException;
import io.metastore.engine.memory.MemoryEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotFuzzTest {
    @TempDir private Path directory;

    @Test
    @Tag("seeded")
    void any_file_is_loaded_or_refused_by_name(TestInfo test) throws IOException {
        byte[] valid = Files.readAllBytes(Fixture.of("3.7", directory).file);
        Path file = directory.resolve("damaged");
        Damage.seeds(test)
                .forEach(
                        seed -> {
                            Files.write(file, Damage.to(valid, new Random(seed)));
                            try (var reader = BackupReader.open(file);
                                    var engine = new MemoryEngine()) {
                                reader.load(engine, new RestoreOptions(true, 0));
                            } catch (CorruptBoltException
                                    | CorruptBackupException
                                    | IllegalArgumentException e) {
                                assertThat(e).hasMessageContaining(file.toString());
                            }
                        });
    }
}
