package io.metastore.engine.rocksdb;

import io.metastore.disk.DirectoryTree;
import io.metastore.engine.CorruptSnapshotException;
import io.metastore.engine.RowMetadata;
import io.metastore.engine.SnapshotSource;
import io.metastore.jdk.Background;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Opens and creates the databases of an engine. They share their options and memory, which are
 * released after the last database is closed.
 */
final class Databases {
    private final MemoryBudget budget;
    private final DatabaseOptions options;
    private final WritePace pace;
    private final RowMetadata metadata;
    private final Generations generations;
    private final ReferenceCount open = new ReferenceCount(this::release);

    /**
     * @param memoryBytes limit for native memory
     * @param slabBytes the part of it that they must not use
     * @param metadata extracts the metadata of rows in LATEST
     */
    Databases(
            Path directory,
            long memoryBytes,
            long slabBytes,
            RowMetadata metadata,
            ValueFileOptions valueFiles) {
        this.budget = new MemoryBudget(memoryBytes, slabBytes);
        this.options = new DatabaseOptions(budget, valueFiles);
        this.pace =
                new WritePace(
                        options::setBytesPerSecond,
                        FamilyOptions.smallBufferBytes(budget),
                        System::nanoTime,
                        CompletableFuture.delayedExecutor(
                                WritePace.MERGE_MILLIS,
                                TimeUnit.MILLISECONDS,
                                task -> Background.vital(task).run()));
        this.metadata = metadata;
        this.generations = new Generations(directory);
    }

    /** Opens the current state, or creates an empty one. */
    Database openNewest() {
        Path newest = generations.newest().orElseGet(this::createEmpty);
        return open(newest, false);
    }

    /**
     * Creates a database with the rows of a snapshot and makes it the current state. If this fails,
     * the state remains as it was.
     */
    Database restore(SnapshotSource source) {
        pace.hurry();
        Path directory = generations.startBuilding();
        try {
            if (source instanceof Checkpoint checkpoint) {
                adopt(checkpoint, directory);
            } else {
                load(source, directory);
            }
        } catch (Throwable e) {
            discard(directory, e);
            throw e;
        }
        return open(generations.switchTo(), false);
    }

    /** Writes the state of a database to another directory. */
    void writeCheckpoint(Database database, Path directory) {
        paced(
                database,
                WritePace.SNAPSHOT_MILLIS_MAX,
                () -> CheckpointFiles.write(database, directory, options));
    }

    /** Flushes a database that may be serving requests. */
    void flush(Database database) {
        paced(database, WritePace.AWAITED_MILLIS_MAX, () -> DatabaseMaintenance.flush(database));
    }

    private void paced(Database database, long millisMax, Runnable flush) {
        // A flush may set off merges.
        database.fitMergesToDisk();
        pace.run(
                DatabaseMaintenance.bufferedBytes(database),
                DatabaseMaintenance.isMerging(database),
                millisMax,
                flush);
    }

    WritePace pace() {
        return pace;
    }

    /** Memory for blocks, indexes, filters and write buffers of all databases. */
    long usedBytes() {
        return budget.usedBytes();
    }

    /** No further database can be opened. Those that are open remain valid. */
    void close() {
        open.close();
    }

    private Path createEmpty() {
        Database empty = open(generations.startBuilding(), true);
        try {
            DatabaseMaintenance.flush(empty);
        } finally {
            empty.close();
        }
        return generations.switchTo();
    }

    private Database open(Path directory, boolean create) {
        if (!open.enter()) {
            throw new IllegalStateException("the engine is closed");
        }
        Database database = Database.open(directory, options, create, open::leave);
        try {
            LayoutUpgrade.run(database, metadata);
            TwinMetadata.bringUpToDate(database, metadata);
            return database;
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private void load(SnapshotSource source, Path directory) {
        Database database = open(directory, true);
        try (StateLoader loader = new StateLoader(database, metadata)) {
            loader.load(source);
            DatabaseMaintenance.flush(database);
        } finally {
            database.close();
        }
    }

    private void adopt(Checkpoint checkpoint, Path directory) {
        checkpoint.linkInto(directory);
        Database database = open(directory, false);
        try {
            if (CommitMetadata.read(database).appliedIndex() != checkpoint.appliedIndex()) {
                throw new CorruptSnapshotException(
                        "snapshot %s does not include entry %d"
                                .formatted(checkpoint, checkpoint.appliedIndex()));
            }
        } finally {
            database.close();
        }
    }

    private static void discard(Path directory, Throwable cause) {
        try {
            DirectoryTree.delete(directory);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    private void release() {
        pace.turnOff();
        options.close();
        budget.close();
    }
}
