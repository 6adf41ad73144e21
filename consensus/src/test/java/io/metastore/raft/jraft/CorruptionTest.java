package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.Eventually;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.Peer;
import io.metastore.raft.jraft.storage.DatabaseLogs;
import io.metastore.raft.jraft.storage.LogMove;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages the files of a killed member and starts it again. It must refuse to start or have every
 * entry that it acknowledged. The log is in the library's database, as an earlier release has left
 * it.
 */
@Tag("slow")
class CorruptionTest {
    private static final int ENTRIES = 200;
    private static final int FLIPS_PER_FILE = 40;

    /** The last record is damaged byte by byte, because a tolerant reader gives up at its end. */
    private static final int LAST_BYTES = 200;

    @TempDir static Path directory;

    private static final List<String> acknowledged = new ArrayList<>();
    private static Path killed;
    private static Peer self;

    @BeforeAll
    static void write_entries_and_kill() throws IOException {
        self = TestGroup.peers(1).get(0);
        killed = directory.resolve("killed");
        TestMember member = member(directory.resolve("alive"));
        try (member) {
            member.start();
            write(member, ENTRIES);
            Directories.copy(directory.resolve("alive"), killed);
        }
        DatabaseLogs.replaceSegments(killed);
    }

    private static void write(TestMember member, int count) {
        Eventually.until("leader", member::leads);
        for (int i = 0; i < count; i++) {
            String entry = acknowledged.size() + "-" + "x".repeat(40 + 13 * (i % 40));
            member.commit(entry);
            acknowledged.add(entry);
        }
    }

    private static TestMember member(Path directory) {
        return new TestMember(TestMember.config(self, List.of(self), directory));
    }

    private static TestMember started(Path directory) {
        var move = new LogMove(directory);
        try {
            if (move.isDue()) {
                move.copy(() -> {});
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return member(directory).start();
    }

    @Test
    void killed_member_has_every_acknowledged_entry() {
        assertThat(entriesAfterStart(fresh())).isEqualTo(acknowledged);
    }

    @Test
    void torn_last_record_is_dropped_and_the_member_starts() throws IOException {
        for (int torn = 1; torn < 60; torn += 7) {
            Path copy = fresh();
            Path log = newestWriteAheadLog(copy);
            truncate(log, Files.size(log) - torn);
            assertThat(entriesAfterStart(copy))
                    .as("torn by %d bytes", torn)
                    .isEqualTo(acknowledged.subList(0, ENTRIES - 1));
        }
    }

    @Test
    void flipped_byte_anywhere_stops_the_start_or_loses_nothing() throws IOException {
        var random = new Random(42);
        int refused = 0;
        int flips = 0;
        for (Path original : Directories.files(killed.resolve("log"))) {
            for (long position : positions(original, random)) {
                flips++;
                refused += flip(original, position) ? 1 : 0;
            }
        }
        assertThat(refused).isGreaterThan(flips / 2);
    }

    @Test
    void the_error_names_the_directory_and_what_to_do() throws IOException {
        Path copy = fresh();
        Path log = newestWriteAheadLog(copy);
        flipByte(log, Files.size(log) / 2);
        assertThatThrownBy(() -> started(copy))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining(copy.toString())
                .hasMessageContaining("add the member again");
        // A second attempt does not do what the first one refused.
        assertThatThrownBy(() -> started(copy)).isInstanceOf(CorruptLogException.class);
    }

    @Test
    void every_flipped_bit_of_the_vote_stops_the_start() throws IOException {
        Path vote = killed.resolve("vote");
        for (int position = 0; position < Files.size(vote); position++) {
            assertThat(flip(vote, position)).as("byte %d", position).isTrue();
        }
    }

    @Test
    void missing_vote_file_or_log_stops_the_start() {
        for (String missing : List.of("vote", "log/CURRENT", "log")) {
            Path copy = fresh();
            Directories.delete(copy.resolve(missing));
            assertThatThrownBy(() -> started(copy))
                    .as(missing)
                    .isInstanceOf(CorruptLogException.class);
        }
    }

    /**
     * @return whether the start was refused
     */
    private static boolean flip(Path original, long position) throws IOException {
        Path copy = fresh();
        flipByte(copy.resolve(killed.relativize(original).toString()), position);
        try {
            assertThat(entriesAfterStart(copy))
                    .as("byte %d of %s", position, original)
                    .isEqualTo(acknowledged);
            return false;
        } catch (CorruptLogException e) {
            return true;
        } finally {
            Directories.delete(copy);
        }
    }

    private static TreeSet<Long> positions(Path file, Random random) throws IOException {
        var positions = new TreeSet<Long>();
        long size = Files.size(file);
        if (file.getFileName().toString().startsWith("OPTIONS")) {
            // Meant for people: the store never reads it.
            return new TreeSet<>(List.of(size / 2));
        }
        for (long at = Math.max(0, size - LAST_BYTES); at < size; at += 3) {
            positions.add(at);
        }
        for (int i = 0; i < FLIPS_PER_FILE && size > 0; i++) {
            positions.add((long) (random.nextDouble() * size));
        }
        return positions;
    }

    private static List<String> entriesAfterStart(Path copy) {
        try (TestMember member = started(copy)) {
            Eventually.until("leader", member::leads);
            return member.machine().entries();
        }
    }

    private static Path fresh() {
        Path copy = directory.resolve("damaged");
        if (Files.exists(copy)) {
            Directories.delete(copy);
        }
        Directories.copy(killed, copy);
        return copy;
    }

    private static Path newestWriteAheadLog(Path copy) {
        List<Path> logs =
                Directories.files(copy).stream()
                        .filter(file -> file.toString().endsWith(".log"))
                        .toList();
        return logs.get(logs.size() - 1);
    }

    private static void flipByte(Path file, long position) throws IOException {
        try (var bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(position);
            int value = bytes.read();
            bytes.seek(position);
            bytes.write(value ^ (1 << (position % 8)));
        }
    }

    private static void truncate(Path file, long size) throws IOException {
        try (var bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(size);
        }
    }
}
