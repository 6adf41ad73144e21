package io.metastore.engine.rocksdb;

import java.util.Properties;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.RateLimiter;

/** The options of the database. ADR 0008 has the reasons and the measurements. */
final class DatabaseOptions implements AutoCloseable {
    private static final long SYNC_BYTES = 1024 * 1024;

    /** One flush, and one merge; up to three when files pile up, as they do behind a long merge. */
    private static final int BACKGROUND_JOBS = 4;

    private static final long INFO_FILES_MAX = 4;
    private static final long INFO_FILE_BYTES_MAX = 4L * 1024 * 1024;

    private final RateLimiter limiter =
            new RateLimiter(WritePace.FULL_BYTES_PER_SECOND, WritePace.REFILL_MICROS);
    private final DBOptions database;
    private final FamilyOptions families;
    private final ValueFileOptions valueFiles;

    DatabaseOptions(MemoryBudget budget) {
        this(budget, ValueFileOptions.NONE);
    }

    DatabaseOptions(MemoryBudget budget, ValueFileOptions valueFiles) {
        this.valueFiles = valueFiles;
        this.database = database(budget).setRateLimiter(limiter);
        this.families = new FamilyOptions(budget);
    }

    DBOptions database() {
        return database;
    }

    /** Limits what flushes and merges write. */
    void setBytesPerSecond(long bytes) {
        limiter.setBytesPerSecond(bytes);
    }

    ValueFileOptions valueFiles() {
        return valueFiles;
    }

    FamilyOptions families() {
        return families;
    }

    private static DBOptions database(MemoryBudget budget) {
        // RocksDB stores the checksums of its files only if this option is set, which the Java API
        // allows only as text.
        var checksums = new Properties();
        checksums.setProperty("file_checksum_gen_factory", "FileChecksumGenCrc32cFactory");
        return DBOptions.getDBOptionsFromProps(checksums)
                .setAtomicFlush(true)
                .setAvoidFlushDuringShutdown(true)
                .setParanoidChecks(true)
                .setMaxOpenFiles(-1)
                .setWriteBufferManager(budget.writeBuffers())
                .setMaxBackgroundJobs(BACKGROUND_JOBS)
                .setBytesPerSync(SYNC_BYTES)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(INFO_FILE_BYTES_MAX)
                .setKeepLogFileNum(INFO_FILES_MAX)
                .setMaxBgErrorResumeCount(0);
    }

    @Override
    public void close() {
        families.close();
        database.close();
        limiter.close();
    }
}
