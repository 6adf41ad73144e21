package io.metastore.datadir;

import io.metastore.engine.CorruptSnapshotException;
import io.metastore.engine.SnapshotSizes;
import io.metastore.engine.SnapshotSource;
import io.metastore.engine.rocksdb.RocksDbInspection;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.jraft.RestoredLog;
import io.metastore.raft.jraft.storage.DirectoryInspection;
import io.metastore.text.ByteSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps a member from changing to RocksDB if its history fits into the quota only as deltas. It
 * would raise NOSPACE, which stops the writes at all members. This class writes nothing.
 */
public final class EngineChange {
    private EngineChange() {}

    /**
     * Judges by the newest Raft snapshot.
     *
     * @param wal the directory with the log of the member
     * @param state that of its database
     * @param quotaBytes negative for no limit
     * @throws DataDirectoryException with the remedies
     */
    public static void requireRoomInRocksDb(Path wal, Path state, long quotaBytes) {
        if (quotaBytes < 0 || !Files.isDirectory(wal) || RocksDbInspection.isIn(state)) {
            return;
        }
        SnapshotSizes sizes = sizes(new DirectoryInspection(wal)).orElse(null);
        if (sizes != null && sizes.expandedBytes() > quotaBytes) {
            throw new DataDirectoryException(
                    "RocksDB keeps no deltas, so the history in %s would grow from %s to %s, and the quota is %s. Nothing was changed. Start with --quota-backend-bytes %d. Or start with --storage memory, run metastore compaction with the current revision, and change the engine after the next Raft snapshot"
                            .formatted(
                                    wal,
                                    ByteSize.text(sizes.storedBytes()),
                                    ByteSize.text(sizes.expandedBytes()),
                                    ByteSize.text(quotaBytes),
                                    sizes.expandedBytes() + quotaBytes));
        }
    }

    private static Optional<SnapshotSizes> sizes(DirectoryInspection raft) {
        try {
            return raft.newestSnapshot()
                    .map(newest -> MemberFiles.SNAPSHOTS.open(raft.snapshot(newest).state()))
                    .filter(EngineChange::isOfRunningCluster)
                    .flatMap(SnapshotSizes::of);
        } catch (CorruptLogException | CorruptSnapshotException damaged) {
            // The start finds this too, and may repair the member.
            return Optional.empty();
        }
    }

    /** A restored backup may come from RocksDB, whose compression has made it fit. */
    private static boolean isOfRunningCluster(SnapshotSource snapshot) {
        return snapshot.appliedIndex() > RestoredLog.INDEX;
    }
}
