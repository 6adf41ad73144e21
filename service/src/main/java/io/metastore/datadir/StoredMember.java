package io.metastore.datadir;

import io.metastore.engine.EngineException;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.rocksdb.CheckpointFormat;
import io.metastore.engine.rocksdb.RocksDbInspection;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.Peer;
import io.metastore.raft.jraft.RestoredLog;
import io.metastore.raft.jraft.network.StoredPeers;
import io.metastore.raft.jraft.storage.DirectoryInspection;
import io.metastore.raft.jraft.storage.DirectoryInspection.SnapshotPosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What a data directory says about settings that the user has left out.
 *
 * @param hasOthers whether its cluster has further members
 * @param usesRocksDb whether that was its engine when it last ran, or is the one it was restored
 *     for
 */
public record StoredMember(boolean hasOthers, boolean usesRocksDb) {
    /**
     * Writes nothing, and loads no native library.
     *
     * @param wal the directory with the log
     * @param state the directory of RocksDB
     */
    public static StoredMember read(Path wal, Path state) {
        return new StoredMember(
                unlessDamaged(() -> hasOthers(wal)),
                unlessDamaged(() -> hasDatabase(wal, state) || unusedCheckpoint(wal).isPresent()));
    }

    /** The start meets the same damage, and explains or repairs it. */
    private static boolean unlessDamaged(BooleanSupplier fact) {
        try {
            return fact.getAsBoolean();
        } catch (IllegalStateException
                | UncheckedIOException
                | CorruptLogException
                | EngineException
                | DataDirectoryException e) {
            return false;
        }
    }

    private static boolean hasOthers(Path wal) {
        return new ClusterFile(wal)
                        .read()
                        .map(
                                owner ->
                                        owner.getCluster().getMembersList().stream()
                                                .map(Peer::of)
                                                .toList())
                        .map(initial -> StoredPeers.read(wal, initial))
                        .orElse(List.of())
                        .size()
                > 1;
    }

    /**
     * Releases up to 0.7.0 left the database behind after a change to the memory engine. Then a
     * snapshot of that engine is newer than all of its files.
     */
    private static boolean hasDatabase(Path wal, Path state) {
        if (!RocksDbInspection.isIn(state)) {
            return false;
        }
        try {
            Optional<Path> ofMemory =
                    newestSnapshot(wal)
                            .map(snapshot -> snapshot.state().resolve(SnapshotFileFormat.FILE))
                            .filter(Files::exists);
            if (ofMemory.isEmpty()) {
                return true;
            }
            long savedMillis = ofMemory.get().toFile().lastModified();
            try (var files = Files.walk(state)) {
                return files.anyMatch(file -> file.toFile().lastModified() >= savedMillis);
            }
        } catch (IOException | UncheckedIOException | CorruptLogException damaged) {
            return true;
        }
    }

    /** The snapshot that a restore for RocksDB has written, until its member has run. */
    static Optional<Path> unusedCheckpoint(Path wal) {
        return newestSnapshot(wal)
                .filter(snapshot -> snapshot.index() == RestoredLog.INDEX)
                .map(SnapshotPosition::state)
                .filter(new CheckpointFormat()::isIn)
                .filter(state -> new DirectoryInspection(wal).term() == RestoredLog.TERM);
    }

    private static Optional<SnapshotPosition> newestSnapshot(Path wal) {
        var raft = new DirectoryInspection(wal);
        return raft.newestSnapshot().map(raft::snapshot);
    }
}
