package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A directory in the place of a new file stands for a disk that has no room for it. */
final class FailedShrinkTest {
    private final Path directory;
    private final SegmentLog log;

    FailedShrinkTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        log = SegmentLog.create(directory, 1, SegmentLog.SEGMENT_BYTES, file -> {});
        log.publish();
        append();
        append();
    }

    @AfterEach
    void close() throws IOException {
        log.close();
    }

    private void append() throws IOException {
        log.append(List.of(SegmentLogTest.entry(log.endIndex(), 1, new byte[10])));
    }

    private List<Long> storedIndexes() throws IOException {
        List<Long> indexes = new ArrayList<>();
        SegmentLog.scan(directory, entry -> indexes.add(entry.getId().getIndex()));
        return indexes;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void the_log_goes_on_without_a_new_list_and_shrinks_later(long index) throws IOException {
        Path obstacle = Files.createDirectory(directory.resolve("segments.new"));

        log.shrinkTo(index);

        append();
        assertThat(storedIndexes()).containsExactly(1L, 2L, 3L);
        assertThat(Segment.file(directory, 2)).doesNotExist();
        Files.delete(obstacle);
        log.shrinkTo(4);
        assertThat(Segment.file(directory, 1)).doesNotExist();
    }

    @Test
    void the_log_goes_on_without_a_new_segment() throws IOException {
        Files.createDirectories(Segment.file(directory, 2).resolve("obstacle"));

        log.shrinkTo(3);

        append();
        assertThat(storedIndexes()).containsExactly(3L);
    }

    @Test
    void a_jump_beyond_the_end_cannot_wait() throws IOException {
        Files.createDirectory(directory.resolve("segments.new"));

        assertThatIOException().isThrownBy(() -> log.shrinkTo(4));
    }

    @Test
    void a_failure_while_the_list_is_being_replaced_ends_the_log() throws IOException {
        Files.delete(directory.resolve("segments"));
        Files.createDirectory(directory.resolve("segments"));

        assertThatIOException().isThrownBy(() -> log.shrinkTo(2));
    }
}
