package io.metastore.engine.rocksdb;

import org.rocksdb.AbstractEventListener;
import org.rocksdb.FlushJobInfo;
import org.rocksdb.RocksDB;

/**
 * Keeps a pointer from reaching the disk before its record. RocksDB decides by itself when to
 * flush, and calls this when it has chosen the commits, and before it writes them.
 */
final class FlushBarrier extends AbstractEventListener {
    /**
     * RocksDB's threads make the arguments of a call from classes that they ask the system's class
     * loader for.
     */
    static final boolean IS_POSSIBLE =
            ClassLoader.getSystemClassLoader().equals(RocksDB.class.getClassLoader());

    private final FiledRecords records;

    FlushBarrier(FiledRecords records) {
        super(EnabledEventCallback.ON_FLUSH_BEGIN);
        this.records = records;
    }

    @Override
    public void onFlushBegin(RocksDB rocks, FlushJobInfo flush) {
        try {
            records.sync();
        } catch (RuntimeException | Error e) {
            // RocksDB ignores what a listener throws, but it records no flush once it is stopped.
            rocks.cancelAllBackgroundWork(false);
            records.fail(e);
        }
    }
}
