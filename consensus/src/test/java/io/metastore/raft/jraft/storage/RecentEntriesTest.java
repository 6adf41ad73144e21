package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.jraft.TestMember;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log returns its newest entries as they were written. */
final class RecentEntriesTest {
    static {
        LibrarySettings.apply();
    }

    @TempDir Path directory;
    private RaftLog log;

    @BeforeEach
    void open() {
        var files = new DataDirectory(directory);
        files.open();
        log = files.raftLog(ConsensusObserver.NONE);
        var options = new LogStorageOptions();
        options.setGroupId(TestMember.GROUP);
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(CheckedEntryCodec.INSTANCE);
        assertThat(log.init(options)).isTrue();
    }

    @AfterEach
    void close() {
        log.shutdown();
    }

    @Test
    void only_older_entries_are_read_from_the_disk() {
        append(1, RecentEntries.ENTRIES_MAX + 4, 1);

        for (long index = 1; index <= RecentEntries.ENTRIES_MAX + 4; index++) {
            assertSame(entry(index, 1), log.getEntry(index));
        }
        assertThat(log.getEntry(5)).isSameAs(log.getEntry(5));
        assertThat(log.getEntry(4)).isNotSameAs(log.getEntry(4));
        assertThat(log.getEntry(RecentEntries.ENTRIES_MAX + 5)).isNull();
    }

    @Test
    void an_entry_can_be_read_more_than_once() {
        append(1, 1, 1);

        log.getEntry(1).getData().slice().get();

        assertSame(entry(1, 1), log.getEntry(1));
    }

    @Test
    void large_entries_are_read_from_the_disk() {
        LogEntry large = entry(1, 1);
        large.setData(ByteBuffer.allocate(RecentEntries.ENTRY_BYTES_MAX + 1));
        log.appendEntries(List.of(large));

        assertThat(log.getEntry(1)).isNotSameAs(log.getEntry(1));
        assertSame(large, log.getEntry(1));
    }

    @Test
    void truncated_last_entries_are_replaced_by_new_ones() {
        append(1, 6, 1);

        log.truncateSuffix(3);
        assertThat(log.getEntry(4)).isNull();
        assertThat(log.getEntry(6)).isNull();

        append(4, 4, 2);
        assertSame(entry(3, 1), log.getEntry(3));
        assertSame(entry(4, 2), log.getEntry(4));
        assertThat(log.getEntry(5)).isNull();
    }

    @Test
    void truncated_first_entries_are_gone() {
        append(1, 6, 1);

        log.truncatePrefix(4);

        assertThat(log.getEntry(3).getId().getTerm()).as("null would stop the member").isZero();
        assertSame(entry(4, 1), log.getEntry(4));
    }

    @Test
    void a_reset_keeps_no_entry() {
        append(1, 6, 1);

        log.reset(6);

        assertThat(log.getEntry(5).getId().getTerm()).isZero();
        assertThat(log.getEntry(6)).isNull();
        assertThat(log.reset(9)).isTrue();
        assertThat(log.getFirstLogIndex()).isEqualTo(9);
    }

    private void append(long first, long last, long term) {
        List<LogEntry> entries =
                LongStream.rangeClosed(first, last).mapToObj(index -> entry(index, term)).toList();
        assertThat(log.appendEntries(entries)).isEqualTo(entries.size());
    }

    private static LogEntry entry(long index, long term) {
        var entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, term));
        entry.setData(ByteBuffer.wrap(new byte[] {(byte) index, (byte) term}));
        return entry;
    }

    private static void assertSame(LogEntry expected, LogEntry actual) {
        assertThat(actual.getId()).isEqualTo(expected.getId());
        assertThat(actual.getType()).isEqualTo(expected.getType());
        assertThat(actual.sliceData()).isEqualTo(expected.sliceData());
    }
}
