package io.metastore.engine.rocksdb;

import com.google.common.primitives.Ints;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteStalls;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyMetaData;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;

/** Operations on a whole database. Any thread that has entered it. */
final class DatabaseMaintenance {
    private static final String FILE_BYTES = "rocksdb.live-sst-files-size";
    private static final String READER_BYTES = "rocksdb.estimate-table-readers-mem";
    private static final String BUFFER_BYTES = "rocksdb.cur-size-all-mem-tables";

    /** HISTORY is merged when one part in so many of it may be unused. */
    private static final int UNUSED_FRACTION = 4;

    /**
     * The size of all files and of their live rows. Finding the latter takes time for each file.
     */
    record FileUse(long bytes, long liveBytes, long liveBytesOfDefault) {}

    private DatabaseMaintenance() {}

    /** Flushes everything committed so far, with all families at the same commit. */
    static void flush(Database database) {
        try (FlushOptions options =
                new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            database.flush(options);
        } catch (RocksDBException e) {
            throw database.failed("write", e);
        }
    }

    /**
     * Merges the deletions in the files of HISTORY if that pays. Even a few of them are spread over
     * all files, so a merge rewrites everything. It therefore waits until a fair part of the rows
     * has been deleted, or a fair part of the bytes written, since the last one.
     */
    static void releaseHistory(Database database) {
        database.histories().forEach(history -> release(database, history));
    }

    private static void release(Database database, ColumnFamilyHandle history) {
        long entries = 0;
        long deletions = 0;
        long bytes = 0;
        long mergedBytes = 0;
        for (LevelMetaData level : database.rocks().getColumnFamilyMetaData(history).levels()) {
            bytes += level.size();
            mergedBytes = level.level() == 0 ? 0 : level.size();
            for (SstFileMetaData file : level.files()) {
                entries += file.numEntries();
                deletions += file.numDeletions();
            }
        }
        if (deletions > 0
                && (deletions * UNUSED_FRACTION >= entries - deletions
                        || (bytes - mergedBytes) * UNUSED_FRACTION >= bytes)) {
            // SuggestCompactRange would move files down by one level only, and never those of the
            // last level that has any, even if that is level 0.
            compactIfFits(database, history, BottommostLevelCompaction.kSkip);
        }
    }

    /**
     * Merges the deletions of a removed tenant with its rows. That also rewrites the rows of other
     * tenants in the same files.
     *
     * @param fits whether the disk has room to merge a family
     * @return false if a family was left out
     */
    static boolean releaseTenant(
            Database database, int tenant, Predicate<ColumnFamilyHandle> fits) {
        List<ColumnFamilyHandle> twins =
                Stream.concat(
                                Stream.of(Keyspace.values())
                                        .filter(Keyspace::isTwin)
                                        .map(database::family),
                                Stream.of(database.ownFamily()))
                        .toList();
        boolean complete = true;
        for (ColumnFamilyHandle twin : twins) {
            if (fits.test(twin)) {
                compact(database, twin, BottommostLevelCompaction.kForceOptimized, tenant);
            } else {
                complete = false;
            }
        }
        return complete;
    }

    private static void compactIfFits(
            Database database, ColumnFamilyHandle family, BottommostLevelCompaction last) {
        if (MergeRoom.allows(database, family)) {
            compact(database, family, last, 0);
        }
    }

    /** Rewrites all files without deleted rows. Does not block writes. */
    static void compact(Database database) {
        for (ColumnFamilyHandle family : database.families()) {
            compactIfFits(database, family, BottommostLevelCompaction.kForceOptimized);
        }
    }

    /**
     * @param tenant whose rows it merges; 0 for all
     */
    private static void compact(
            Database database,
            ColumnFamilyHandle family,
            BottommostLevelCompaction last,
            int tenant) {
        byte[] from = tenant == 0 ? null : Ints.toByteArray(tenant);
        byte[] to = tenant == 0 ? null : Ints.toByteArray(tenant + 1);
        try (CompactRangeOptions options =
                new CompactRangeOptions()
                        .setBottommostLevelCompaction(last)
                        .setExclusiveManualCompaction(false)) {
            database.rocks().compactRange(family, from, to, options);
        } catch (RocksDBException e) {
            database.filed().requireIntact();
            if (e.getStatus() != null
                    && e.getStatus().getCode() == Status.Code.ShutdownInProgress) {
                throw new IllegalStateException("the engine is closed", e);
            }
            throw database.failed("compact", e);
        }
    }

    /**
     * Memory for the indexes and filters of the metadata families, which may be outside of the
     * cache.
     */
    static long metadataReaderBytes(Database database) {
        try {
            return database.rocks().getLongProperty(database.metadataFamily(), READER_BYTES)
                    + database.rocks().getLongProperty(database.ownFamily(), READER_BYTES);
        } catch (RocksDBException e) {
            throw database.failed("read", e);
        }
    }

    /** Cancels running compactions. */
    static void stop(Database database) {
        database.rocks().cancelAllBackgroundWork(false);
        database.historyRelease().stop();
    }

    static boolean isMerging(Database database) {
        try {
            return database.rocks().getLongProperty("rocksdb.num-running-compactions") > 0;
        } catch (RocksDBException e) {
            throw database.failed("read", e);
        }
    }

    static WriteStalls writeStalls(Database database) {
        RocksDB rocks = database.rocks();
        try {
            boolean stopped = rocks.getLongProperty("rocksdb.is-write-stopped") > 0;
            boolean delayed = rocks.getLongProperty("rocksdb.actual-delayed-write-rate") > 0;
            String micros =
                    rocks.getMapProperty("rocksdb.dbstats").get("db.user_write_stall_micros");
            return new WriteStalls(stopped || delayed, Long.parseLong(micros));
        } catch (RocksDBException e) {
            throw database.failed("read", e);
        }
    }

    static long bufferedBytes(Database database) {
        return sum(database, List.of(BUFFER_BYTES));
    }

    static long sizeBytes(Database database) {
        return sum(database, List.of(FILE_BYTES, BUFFER_BYTES)) + database.filed().sizeBytes();
    }

    /** The size without the share of rows that pending deletions will remove. */
    static long sizeInUseBytes(Database database) {
        long bufferedBytes = bufferedBytes(database);
        return fileUse(database).liveBytes()
                + bufferedBytes
                + database.filed().sizeInUseBytes(bufferedBytes);
    }

    /** Each entry of any tenant replaces rows of META, so those are counted in their mirror. */
    static long defaultBytes(Database database) {
        long bytes =
                fileUse(database).liveBytesOfDefault()
                        + database.meta().defaultBytes()
                        + database.filed().catalog.countedBytesOfDefault();
        try {
            for (ColumnFamilyHandle family : ofDefault(database)) {
                bytes += database.rocks().getLongProperty(family, BUFFER_BYTES);
            }
        } catch (RocksDBException e) {
            throw database.failed("read", e);
        }
        return bytes;
    }

    private static List<ColumnFamilyHandle> ofDefault(Database database) {
        return Stream.concat(
                        Stream.of(database.metadataFamily()),
                        Stream.of(
                                        Keyspace.LATEST,
                                        Keyspace.HISTORY,
                                        Keyspace.INDEX,
                                        Keyspace.LEASE,
                                        Keyspace.AUTH)
                                .map(database::family))
                .toList();
    }

    private static FileUse fileUse(Database database) {
        long fileBytes = sum(database, List.of(FILE_BYTES));
        FileUse use = database.fileUse;
        if (use.bytes() != fileBytes) {
            List<ColumnFamilyHandle> ofDefault = ofDefault(database);
            long live = 0;
            long liveOfDefault = 0;
            for (ColumnFamilyHandle family : database.families()) {
                long bytes = liveBytes(database.rocks().getColumnFamilyMetaData(family));
                live += bytes;
                liveOfDefault += ofDefault.contains(family) ? bytes : 0;
            }
            use = new FileUse(fileBytes, Math.min(fileBytes, live), liveOfDefault);
            database.fileUse = use;
        }
        return use;
    }

    /** A deletion is an entry itself, takes next to no space, and removes another one. */
    static long liveBytes(ColumnFamilyMetaData family) {
        long entries = 0;
        long deletions = 0;
        for (LevelMetaData level : family.levels()) {
            for (SstFileMetaData file : level.files()) {
                entries += file.numEntries();
                deletions += file.numDeletions();
            }
        }
        if (deletions == 0) {
            return family.size();
        }
        double livePart = Math.max(0, entries - 2.0 * deletions) / Math.max(1, entries - deletions);
        return (long) (family.size() * livePart);
    }

    private static long sum(Database database, List<String> properties) {
        RocksDB rocks = database.rocks();
        long sum = 0;
        try {
            for (String property : properties) {
                sum += rocks.getAggregatedLongProperty(property);
            }
        } catch (RocksDBException e) {
            throw database.failed("read", e);
        }
        return sum;
    }
}
