package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.LogEntryDecoder;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.EntryId;
import io.metastore.raft.jraft.storage.DirectoryInspection.LogRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Reads the whole log before the library opens it, without changing anything. The library takes an
 * unreadable block for the end of the log, so after a disk fault a member would start without
 * entries that it has acknowledged. Checked are RocksDB's write-ahead log and manifest, the
 * checksums of its tables, the checksum of every entry, and that no entry is missing. A {@link
 * SegmentLog} is read in the same way as at its start.
 */
final class LogInspection {
    /** The library's column families, in the order in which it opens them. */
    private static final List<byte[]> COLUMN_FAMILIES =
            List.of(
                    "Configuration".getBytes(StandardCharsets.UTF_8),
                    RocksDB.DEFAULT_COLUMN_FAMILY);

    private static final int ENTRIES_PER_REPORT = 1000;
    private static final Pattern MANIFEST = Pattern.compile("MANIFEST-\\d+\n");

    private final Path directory;
    private final long snapshotIndex;
    private final LongConsumer progress;
    private final LogEntryDecoder decoder = CheckedEntryCodec.INSTANCE.decoder();
    private @Nullable Segments segments;
    private EntryId last = EntryId.NONE;

    /**
     * @param snapshotIndex last index in the newest snapshot, 0 when there is none
     */
    LogInspection(Path directory, long snapshotIndex) {
        this(directory, snapshotIndex, entries -> {});
    }

    /**
     * @param progress called now and then with the number of entries read so far
     */
    LogInspection(Path directory, long snapshotIndex, LongConsumer progress) {
        this.directory = directory;
        this.snapshotIndex = snapshotIndex;
        this.progress = progress;
    }

    /** What a start needs of a log in segments, so that it is read only once. */
    record Segments(SegmentList list, List<LogEntry> configurations) {}

    /** What {@link #run} has found; null for a log in the library's database. */
    @Nullable Segments segments() {
        return segments;
    }

    /** The last entry that {@link #run} has found. */
    EntryId last() {
        return last;
    }

    private void found(LogEntry entry) {
        last = new EntryId(entry.getId().getTerm(), entry.getId().getIndex());
    }

    private LogRange checkSegments() throws IOException {
        List<LogEntry> configurations = new ArrayList<>();
        var entries = new AtomicLong();
        SegmentList list =
                SegmentLog.scan(
                        directory,
                        entry -> {
                            found(entry);
                            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                                configurations.add(entry);
                            }
                            if (entries.incrementAndGet() % ENTRIES_PER_REPORT == 0) {
                                progress.accept(entries.get());
                            }
                        });
        if (list.firstIndex() > snapshotIndex + 1) {
            throw new CorruptLogException("entry " + (snapshotIndex + 1) + " is missing");
        }
        segments = new Segments(list, configurations);
        return new LogRange(
                entries.get() == 0 ? 0 : list.endIndex() - 1, entries.get(), last.term());
    }

    LogRange run() throws IOException {
        if (SegmentList.isIn(directory)) {
            return checkSegments();
        }
        checkCurrent();
        checkRecordFiles();
        LibrarySettings.applyToDatabase();
        try {
            return checkStore();
        } catch (RocksDBException e) {
            throw new CorruptLogException(e.getMessage(), e);
        }
    }

    private void checkCurrent() throws IOException {
        Path current = directory.resolve("CURRENT");
        if (!Files.exists(current)) {
            throw new CorruptLogException("the log is missing");
        }
        String manifest = Files.readString(current, StandardCharsets.ISO_8859_1);
        if (!MANIFEST.matcher(manifest).matches()
                || !Files.exists(directory.resolve(manifest.strip()))) {
            throw new CorruptLogException(current + " names no manifest");
        }
    }

    private void checkRecordFiles() throws IOException {
        try (var files = Files.newDirectoryStream(directory, "{*.log,MANIFEST-*}")) {
            for (Path file : files) {
                RecordFile.check(file);
            }
        }
    }

    private LogRange checkStore() throws RocksDBException {
        var handles = new ArrayList<ColumnFamilyHandle>();
        try (DBOptions options = LibrarySettings.logOptions().setCreateIfMissing(false);
                var familyOptions = new ColumnFamilyOptions();
                RocksDB store =
                        RocksDB.openReadOnly(
                                options,
                                directory.toString(),
                                COLUMN_FAMILIES.stream()
                                        .map(
                                                name ->
                                                        new ColumnFamilyDescriptor(
                                                                name, familyOptions))
                                        .toList(),
                                handles)) {
            try {
                store.verifyChecksum();
                long first = checkConfigurations(store, handles.get(0));
                return checkEntries(store, handles.get(1), first);
            } finally {
                handles.forEach(ColumnFamilyHandle::close);
            }
        }
    }

    /**
     * @return index of the first entry that was not truncated, 0 when none is recorded
     */
    private long checkConfigurations(RocksDB store, ColumnFamilyHandle family)
            throws RocksDBException {
        long first = 0;
        try (var options = new ReadOptions().setTotalOrderSeek(true);
                RocksIterator rows = store.newIterator(family, options)) {
            for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                if (rows.key().length == Long.BYTES) {
                    checkEntry(ByteBuffer.wrap(rows.key()).getLong(), rows.value());
                } else if (Arrays.equals(rows.key(), RocksDBLogStorage.FIRST_LOG_IDX_KEY)) {
                    first = ByteBuffer.wrap(rows.value()).getLong();
                }
            }
            rows.status();
        }
        return first;
    }

    private LogRange checkEntries(RocksDB store, ColumnFamilyHandle family, long first)
            throws RocksDBException {
        try (var options = new ReadOptions().setTotalOrderSeek(true);
                RocksIterator rows = store.newIterator(family, options)) {
            rows.seek(ByteBuffer.allocate(Long.BYTES).putLong(first).array());
            long expected = first;
            if (expected == 0 && rows.isValid()) {
                expected = ByteBuffer.wrap(rows.key()).getLong();
            }
            if (expected > snapshotIndex + 1) {
                throw new CorruptLogException("entry " + (snapshotIndex + 1) + " is missing");
            }
            long entries = 0;
            for (; rows.isValid(); rows.next()) {
                long index = ByteBuffer.wrap(rows.key()).getLong();
                if (index != expected) {
                    throw new CorruptLogException("entry " + expected + " is missing");
                }
                checkEntry(index, rows.value());
                expected = index + 1;
                if (++entries % ENTRIES_PER_REPORT == 0) {
                    progress.accept(entries);
                }
            }
            rows.status();
            return new LogRange(entries == 0 ? 0 : expected - 1, entries, last.term());
        }
    }

    private void checkEntry(long index, byte[] bytes) {
        @Nullable LogEntry entry = decoder.decode(bytes);
        if (entry == null || entry.getId().getIndex() != index) {
            throw new CorruptLogException("the checksum of entry " + index + " is wrong");
        }
        found(entry);
    }
}
