package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import io.metastore.raft.CorruptLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A crash is a directory that has some of the changes of a step, and not the others. */
final class SegmentLogTest {
    private static final int SEGMENT_BYTES = 8 * Sectors.BYTES;
    private static final String LIST = "segments";

    static {
        LibrarySettings.apply();
    }

    @TempDir private Path directory;
    @TempDir private Path crashed;

    private final Random random = new Random(1);
    private final List<LogEntry> expected = new ArrayList<>();
    private SegmentLog.Sync sync = file -> {};
    private SegmentLog log;
    private long term = 1;

    @BeforeEach
    void create() throws IOException {
        log = SegmentLog.create(directory, 1, SEGMENT_BYTES, file -> sync.run(file));
        log.publish();
    }

    @AfterEach
    void close() throws IOException {
        log.close();
    }

    static LogEntry entry(long index, long term, byte[] data) {
        var entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, term));
        entry.setData(ByteBuffer.wrap(data));
        return entry;
    }

    /** One write. Some entries are all zeros, which must not look like an empty sector. */
    private void append(int... sizes) throws IOException {
        List<LogEntry> entries = new ArrayList<>();
        for (int size : sizes) {
            var data = new byte[size];
            if (random.nextBoolean()) {
                random.nextBytes(data);
            }
            entries.add(entry(log.endIndex() + entries.size(), term, data));
        }
        log.append(entries);
        expected.addAll(entries);
    }

    private void discardBefore(long index) throws IOException {
        log.discardBefore(index);
        expected.removeIf(entry -> entry.getId().getIndex() < index);
    }

    private void discardFrom(long index) throws IOException {
        log.discardFrom(index);
        expected.removeIf(entry -> entry.getId().getIndex() >= index);
        term++;
    }

    private void restart() throws IOException {
        log.close();
        SegmentList scanned = SegmentLog.scan(directory, entry -> {});
        log = SegmentLog.open(directory, scanned, SEGMENT_BYTES, file -> sync.run(file));
    }

    static Map<String, byte[]> image(Path directory) throws IOException {
        Map<String, byte[]> image = new TreeMap<>();
        try (var files = Files.list(directory)) {
            for (Path file : files.toList()) {
                image.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        return image;
    }

    static void restore(Map<String, byte[]> image, Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        for (var file : image.entrySet()) {
            Files.write(directory.resolve(file.getKey()), file.getValue());
        }
    }

    private List<LogEntry> entriesOf(Map<String, byte[]> image) throws IOException {
        restore(image, crashed);
        return entriesIn(crashed);
    }

    private static List<LogEntry> entriesIn(Path directory) throws IOException {
        List<LogEntry> entries = new ArrayList<>();
        SegmentLog.scan(directory, entries::add);
        return entries;
    }

    private String newest() throws IOException {
        return SegmentList.read(directory).last().file().getFileName().toString();
    }

    /** Leaves spare files that are full of entries. */
    private void useFilesOnce() throws IOException {
        for (int i = 0; i < 8; i++) {
            append(900, 900, 900);
        }
        discardBefore(log.endIndex());
        restart();
    }

    @Test
    void small_writes_seldom_change_the_size_of_a_new_file_and_the_zeros_are_no_entries(
            @TempDir Path other) throws IOException {
        List<Long> sizes = new ArrayList<>();
        try (var large =
                SegmentLog.create(
                        other, 1, SegmentLog.SEGMENT_BYTES, file -> sizes.add(file.size()))) {
            large.publish();
            for (int index = 1; index <= 200; index++) {
                large.append(List.of(entry(index, 1, new byte[2000])));
            }
        }

        assertThat(sizes.stream().distinct()).hasSize(2);
        assertThat(sizes.get(0)).isLessThan(2L * SegmentLog.AHEAD_BYTES);
        assertThat(SegmentLog.scan(other, entry -> {}).endIndex()).isEqualTo(201);
    }

    @Test
    void any_sequence_of_changes_and_restarts_equals_a_list() throws IOException {
        for (int step = 0; step < 200; step++) {
            int choice = random.nextInt(20);
            long within = random.nextLong(log.firstIndex(), log.endIndex() + 1);
            switch (choice) {
                case 0 -> restart();
                case 1 -> discardFrom(within);
                case 2 -> discardBefore(within);
                case 3 -> discardBefore(random.nextInt(4) == 0 ? log.endIndex() + 3 : within);
                default -> append(random.ints(1 + random.nextInt(3), 1, 1200).toArray());
            }
            assertThat(entriesIn(directory)).as("step %d", step).isEqualTo(expected);
            for (LogEntry entry : expected) {
                assertThat(log.get(entry.getId().getIndex())).isEqualTo(entry);
            }
            assertThat(log.get(log.firstIndex() - 1)).isNull();
            assertThat(log.get(log.endIndex())).isNull();
        }
    }

    @Test
    void records_may_end_anywhere_in_a_sector_and_be_larger_than_a_segment() throws IOException {
        for (int size = 440; size < 490; size++) {
            append(size, 1);
        }
        append(3 << 20, 5, 3 << 20);

        assertThat(entriesIn(directory)).isEqualTo(expected);
        for (LogEntry entry : expected) {
            assertThat(log.get(entry.getId().getIndex())).isEqualTo(entry);
        }
    }

    @Test
    void an_append_ends_with_one_sync_of_all_its_entries() throws IOException {
        List<Map<String, byte[]>> synced = new ArrayList<>();
        sync = file -> synced.add(image(directory));
        for (int writes = 1; writes < 6; writes++) {
            append(700, 700, 700);
            assertThat(synced).hasSize(writes);
            assertThat(entriesOf(synced.get(writes - 1))).isEqualTo(expected);
        }
    }

    @Test
    void any_subset_of_the_sectors_of_the_last_write_is_tolerated() throws IOException {
        assertTornWritesAreTolerated();
        useFilesOnce();
        assertTornWritesAreTolerated();
    }

    private void assertTornWritesAreTolerated() throws IOException {
        // One entry fills five sectors, and the torn write the next five, beyond the page.
        append(2300);
        List<LogEntry> acknowledged = List.copyOf(expected);
        byte[] before = image(directory).get(newest());
        append(300, 1200, 700);
        Map<String, byte[]> image = image(directory);
        byte[] after = image.get(newest());
        for (int arrived = 0; arrived < 31; arrived++) {
            byte[] torn = Arrays.copyOf(before, after.length);
            for (int sector = 0; sector < 5; sector++) {
                if ((arrived >> sector & 1) == 1) {
                    int at = (5 + sector) * Sectors.BYTES;
                    System.arraycopy(after, at, torn, at, Sectors.BYTES);
                }
            }
            image.put(newest(), torn);
            List<LogEntry> found = entriesOf(image);
            assertThat(found.size()).isBetween(acknowledged.size(), expected.size() - 1);
            assertThat(found).isEqualTo(expected.subList(0, found.size()));
        }
    }

    @Test
    void the_rest_of_a_torn_write_never_follows_newer_entries() throws IOException {
        append(10);
        append(460, 460, 460);
        Path file = directory.resolve(newest());
        byte[] torn = Files.readAllBytes(file);
        Arrays.fill(torn, Sectors.BYTES, 2 * Sectors.BYTES, (byte) 0);
        Files.write(file, torn);
        expected.subList(1, 4).clear();

        restart();
        term++;
        append(460);

        assertThat(entriesIn(directory)).hasSize(2).isEqualTo(expected);
    }

    @Test
    void a_file_that_ends_anywhere_in_the_last_write_is_tolerated() throws IOException {
        append(10);
        append(800);
        Map<String, byte[]> image = image(directory);
        byte[] whole = image.get(newest());
        for (int length = Sectors.BYTES; length < 3 * Sectors.BYTES; length += 73) {
            image.put(newest(), Arrays.copyOf(whole, length));
            assertThat(entriesOf(image)).isEqualTo(expected.subList(0, 1));
        }
    }

    @Test
    void entries_in_a_reused_file_are_not_found_even_with_the_expected_index() throws IOException {
        append(100);
        append(100);
        String first = newest();
        discardFrom(1);
        discardBefore(1);
        log.reset(1);
        assertThat(newest()).isEqualTo(first);
        assertThat(entriesIn(directory)).isEmpty();

        // It ends with a page, so no zeros cover what follows.
        append(7 * Sectors.PAYLOAD_BYTES);
        assertThat(entriesIn(directory)).hasSize(1).isEqualTo(expected);
    }

    @Test
    void a_crash_during_a_change_of_the_list_leaves_the_log_as_before_or_after()
            throws IOException {
        useFilesOnce();
        for (int change = 0; change < 5; change++) {
            append(2000, 2000);
            append(2000, 2000);
            List<LogEntry> old = List.copyOf(expected);
            Map<String, byte[]> before = image(directory);
            switch (change) {
                case 0 -> append(5);
                case 1 -> discardBefore(log.endIndex() - 3);
                case 2 -> discardFrom(log.endIndex() - 3);
                case 3 -> discardBefore(log.endIndex() + 9);
                default -> {
                    log.reset(log.endIndex() - 1);
                    expected.clear();
                }
            }
            Map<String, byte[]> after = image(directory);
            Map<String, byte[]> crash = new TreeMap<>(before);
            after.keySet().forEach(name -> crash.putIfAbsent(name, new byte[0]));
            crash.put(LIST + ".new", Arrays.copyOf(after.get(LIST), 9));
            assertThat(entriesOf(crash)).as("change %d", change).isEqualTo(old);
            crash.put(LIST, after.get(LIST));
            assertThat(entriesOf(crash)).isEqualTo(change == 0 ? old : expected);
        }
    }

    @Test
    void a_flipped_bit_anywhere_stops_the_start_or_loses_nothing() throws IOException {
        useFilesOnce();
        append(2000, 2000);
        append(10);
        append(600, 600);
        Map<String, byte[]> image = image(directory);
        restore(image, crashed);
        int rejected = 0;
        for (var file : image.entrySet()) {
            byte[] bytes = file.getValue();
            for (int at = 0; at < bytes.length; at += at % Sectors.BYTES < 20 ? 5 : 123) {
                bytes[at] ^= 4;
                Files.write(crashed.resolve(file.getKey()), bytes);
                bytes[at] ^= 4;
                try {
                    assertThat(entriesIn(crashed)).isEqualTo(expected);
                } catch (CorruptLogException e) {
                    assertThat(e).hasMessageContaining(file.getKey());
                    rejected++;
                }
            }
            Files.write(crashed.resolve(file.getKey()), bytes);
        }
        assertThat(rejected).isGreaterThan(50);
    }

    @Test
    void a_sector_that_is_lost_before_the_last_write_is_damage() throws IOException {
        append(10);
        append(10);
        append(10);
        Map<String, byte[]> image = image(directory);
        Arrays.fill(image.get(newest()), Sectors.BYTES, 2 * Sectors.BYTES, (byte) 0);

        assertThatThrownBy(() -> entriesOf(image))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("entry 2 cannot be read at byte 512");
    }

    @Test
    void a_missing_segment_or_a_short_one_before_the_last_is_damage() throws IOException {
        append(2000, 2000);
        append(2000, 2000);
        append(10);
        for (String name : List.of("1.segment", "2.segment", "3.segment")) {
            Map<String, byte[]> image = image(directory);
            image.remove(name);
            assertThatThrownBy(() -> entriesOf(image)).hasMessageEndingWith(name + " is missing");
        }
        Map<String, byte[]> image = image(directory);
        image.put("2.segment", Arrays.copyOf(image.get("2.segment"), 6 * Sectors.BYTES));
        assertThatThrownBy(() -> entriesOf(image)).hasMessageContaining("entry 4 cannot be read");
    }

    @Test
    void damage_after_the_start_is_found_when_the_entry_is_read() throws IOException {
        append(100);
        byte[] bytes = image(directory).get(newest());
        bytes[80] ^= 1;
        Files.write(directory.resolve(newest()), bytes);

        assertThatThrownBy(() -> log.get(1)).isInstanceOf(CorruptLogException.class);
    }

    @Test
    void files_are_private_and_used_again_and_few_are_kept_in_reserve() throws IOException {
        for (int i = 0; i < SegmentFiles.SPARES_MAX + 4; i++) {
            append(SEGMENT_BYTES);
        }
        discardBefore(log.endIndex());
        restart();
        var names = image(directory).keySet();
        assertThat(names).hasSize(SegmentFiles.SPARES_MAX + 2);

        for (int i = 0; i < SegmentFiles.SPARES_MAX; i++) {
            append(SEGMENT_BYTES);
        }

        assertThat(image(directory).keySet()).isEqualTo(names);
        assertThat(Files.getPosixFilePermissions(directory.resolve(newest())))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void a_disk_with_little_room_gets_the_spare_files_back() throws IOException {
        useFilesOnce();
        assertThat(image(directory)).hasSizeGreaterThan(2);

        new SegmentFiles(directory, SegmentList.read(directory).segments(), Long.MAX_VALUE).close();

        assertThat(image(directory)).containsOnlyKeys(LIST, newest());
    }

    @Test
    void an_entry_that_does_not_follow_the_last_is_rejected() {
        assertThatThrownBy(() -> log.append(List.of(entry(2, 1, new byte[1]))))
                .isInstanceOf(IOException.class);
    }
}
