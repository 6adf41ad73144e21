package io.metastore.etcdwal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.etcdwal.format.WalEntry;
import io.metastore.migration.Fixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WalLogTest {
    private static final int HEADER_BYTES = 8;

    @TempDir private Path root;
    private Path file;
    private byte[] good;
    private int contentBytes;
    private List<WalEntry> all;

    @BeforeEach
    void unpack() throws IOException {
        file = Fixture.wal(Fixture.directory("etcd-3.7-killed", root));
        good = Files.readAllBytes(file);
        contentBytes = good.length;
        while (good[contentBytes - 1] == 0) {
            contentBytes--;
        }
        all = read(good);
        assertThat(all).hasSizeGreaterThan(50);
    }

    private List<WalEntry> read(byte[] content) throws IOException {
        Files.write(file, content);
        List<WalEntry> entries = new ArrayList<>();
        try (WalLog log = WalLog.open(file.getParent())) {
            log.read(
                    new WalListener() {
                        @Override
                        public void entry(WalEntry entry) {
                            entries.add(entry);
                        }
                    });
            boolean whole = entries.equals(all);
            assertThat(log.isTorn() && whole).isFalse();
        }
        return entries;
    }

    @Test
    void a_log_that_was_cut_anywhere_reads_up_to_there() throws IOException {
        var random = new Random(1);
        for (int round = 0; round < 200; round++) {
            int length = random.nextInt(contentBytes);
            assertThat(read(Arrays.copyOf(good, length))).isEqualTo(firstOf(length));
        }
    }

    @Test
    void a_log_whose_last_sectors_were_not_written_reads_up_to_there() throws IOException {
        for (int sectors = 1; sectors < 6; sectors++) {
            int length = contentBytes / 512 * 512 - sectors * 512;
            byte[] torn = Arrays.copyOf(Arrays.copyOf(good, length), good.length);
            assertThat(read(torn)).isEqualTo(firstOf(length));
        }
    }

    /** The entries whose frames end before a place. */
    private List<WalEntry> firstOf(int length) throws IOException {
        int entries = 0;
        for (int start = 0; ; ) {
            if (start + HEADER_BYTES > length) {
                return all.subList(0, entries);
            }
            int size = (good[start] & 0xFF) | (good[start + 1] & 0xFF) << 8;
            int end = start + HEADER_BYTES + (size + 7) / 8 * 8;
            if (end > length || size == 0) {
                return all.subList(0, entries);
            }
            boolean isEntry = good[start + HEADER_BYTES + 1] == 2;
            entries += isEntry ? 1 : 0;
            start = end;
        }
    }

    @Test
    void a_bit_that_flipped_is_found_and_loses_nothing_in_silence() throws IOException {
        var random = new Random(2);
        for (int round = 0; round < 500; round++) {
            byte[] damaged = good.clone();
            int place = random.nextInt(contentBytes - 1000);
            damaged[place] ^= (byte) (1 << random.nextInt(8));
            try {
                assertThat(read(damaged)).as("byte %d", place).isEqualTo(all);
            } catch (CorruptWalException e) {
                assertThat(e).hasMessageContaining(file.toString());
            }
        }
    }

    @Test
    void an_incomplete_file_before_the_last_one_is_damage() throws IOException {
        Path next = file.resolveSibling("0000000000000001-0000000000000100.wal");
        Files.write(next, good);
        assertThatThrownBy(() -> read(Arrays.copyOf(good, contentBytes - 3)))
                .isInstanceOf(CorruptWalException.class)
                .hasMessageContaining("incomplete");
    }
}
