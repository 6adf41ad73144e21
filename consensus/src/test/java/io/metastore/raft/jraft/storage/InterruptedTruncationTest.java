package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member of an earlier release that was killed while it discarded entries has a log that can be
 * read.
 */
final class InterruptedTruncationTest {
    /** Less than the smallest record, so that there is a kill between any two writes. */
    private static final int STEP_BYTES = 24;

    @TempDir private Path directory;

    @Test
    void a_reset_leaves_a_sound_log_at_every_moment() throws IOException {
        List<Long> ends = new ArrayList<>();
        for (Path killed : killedDuring(log -> log.truncateSuffix(3) && log.truncatePrefix(4))) {
            ends.add(new LogInspection(killed, 3).run().last());
        }
        assertThat(ends.stream().distinct()).containsExactly(5L, 3L, 0L);
    }

    /** The library stores each configuration twice, and discards the copies in two writes. */
    @Test
    void a_configuration_goes_together_with_its_entry() throws IOException {
        List<Long> newest = new ArrayList<>();
        for (Path killed : killedDuring(log -> log.truncateSuffix(3))) {
            List<LogEntry> entries = new ArrayList<>();
            assertThat(DatabaseLog.scan(killed, entries::add)).isOne();
            newest.add(
                    entries.stream()
                            .filter(entry -> entry.getPeers() != null)
                            .mapToLong(entry -> entry.getId().getIndex())
                            .max()
                            .orElseThrow());
        }

        assertThat(newest.stream().distinct()).containsExactly(4L, 1L);
    }

    /**
     * Copies of a log with five entries, each with a longer part of what the change has written.
     */
    private List<Path> killedDuring(Predicate<LogStorage> change) throws IOException {
        Path alive = directory.resolve("alive");
        LogStorage log = DatabaseLogs.open(alive);
        log.appendEntries(List.of(voters(1), data(2, 1), data(3, 1), voters(4), data(5, 1)));
        Path before = copy(alive, "before");
        assertThat(change.test(log)).isTrue();
        log.shutdown();

        Path writeAhead =
                files(before).stream()
                        .filter(file -> file.toString().endsWith(".log"))
                        .findFirst()
                        .orElseThrow()
                        .getFileName();
        byte[] old = Files.readAllBytes(before.resolve(writeAhead));
        byte[] written = Files.readAllBytes(alive.resolve(writeAhead));
        assertThat(written).as("the change only appends to the files").startsWith(old);
        List<Path> copies = new ArrayList<>();
        for (int size = old.length; size < written.length + STEP_BYTES; size += STEP_BYTES) {
            Path killed = copy(before, "killed-" + size);
            Files.write(
                    killed.resolve(writeAhead),
                    Arrays.copyOf(written, Math.min(size, written.length)));
            copies.add(killed);
        }
        return copies;
    }

    private Path copy(Path from, String name) throws IOException {
        Path to = Files.createDirectory(directory.resolve(name));
        for (Path file : files(from)) {
            Files.copy(file, to.resolve(file.getFileName()));
        }
        return to;
    }

    private static List<Path> files(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static LogEntry voters(long index) {
        var entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, 1));
        entry.setPeers(List.of(new PeerId("voter", (int) index)));
        return entry;
    }

    private static LogEntry data(long index, long term) {
        var entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, term));
        entry.setData(ByteBuffer.wrap(new byte[] {1}));
        return entry;
    }
}
