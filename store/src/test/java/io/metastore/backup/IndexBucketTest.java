package io.metastore.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.Index;
import io.metastore.api.admin.IndexList;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.feed.ImportStep;
import io.metastore.index.IndexStore;
import io.metastore.mvcc.row.TimeRows;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IndexBucketTest {
    @TempDir private Path directory;

    @Test
    void a_snapshot_and_its_first_copy_have_the_declarations() throws IOException {
        var indexes =
                IndexList.newBuilder()
                        .addIndexes(Index.newBuilder().setName("a").setField("f"))
                        .build();
        var saved = new MemoryEngine();
        try (WriteBatch batch = saved.begin()) {
            new IndexStore(saved).replace(batch, indexes);
            TimeRows.put(batch, List.of(new TimeRows.Mark(1, 1, false)));
            batch.commit();
        }
        var bytes = new ByteArrayOutputStream();
        bytes.write(BackupWriter.of(saved.snapshot()).writeDatabase(Channels.newChannel(bytes)));

        var loaded = new MemoryEngine();
        List<ImportStep> steps = new ArrayList<>();
        try (BackupReader reader =
                BackupReader.open(Files.write(directory.resolve("a.db"), bytes.toByteArray()))) {
            reader.load(loaded, RestoreOptions.DEFAULT);
            reader.steps().rows(steps::add);
        }

        assertThat(IndexStore.read(loaded)).isEqualTo(indexes);
        assertThat(steps.get(0).getChanges().getIndexes()).isEqualTo(indexes);
    }
}
