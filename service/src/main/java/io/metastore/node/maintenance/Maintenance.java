package io.metastore.node.maintenance;

import io.metastore.node.disk.DirectoryFigures;
import io.metastore.node.runtime.TaskScheduler;

/** The work on the state besides reads and writes. Any thread. */
public record Maintenance(
        Compaction compaction,
        Defragmentation defragmentation,
        HashService hashes,
        BackupService backups,
        DirectoryFigures directories,
        RevisionTimes revisionTimes,
        QuotaWarning quotaWarning) {
    /** How often the files of the data directory are counted. */
    static final long DIRECTORY_TICK_MILLIS = 10_000;

    public void start(TaskScheduler background) {
        background.every(DIRECTORY_TICK_MILLIS, directories::refresh);
        background.every(RevisionTimes.TICK_MILLIS, revisionTimes::sample);
        background.every(QuotaWarning.TICK_MILLIS, quotaWarning::tick);
        compaction.start();
    }
}
