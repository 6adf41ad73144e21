package io.metastore.engine;

import java.nio.file.Path;

/**
 * An engine with the writer and the formats of its snapshots.
 *
 * @param writer writes snapshots of the engine
 * @param writesWholeState whether the cost of a snapshot grows with the size of the state
 * @param formats the formats that can be read
 */
public record StateStorage(
        Engine engine, SnapshotWriter writer, boolean writesWholeState, SnapshotFormats formats) {
    /**
     * Opens the snapshot in a directory.
     *
     * @throws CorruptSnapshotException if there is none, or it is damaged
     */
    public SnapshotSource open(Path directory) {
        return formats.open(directory);
    }
}
