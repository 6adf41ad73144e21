package io.metastore.node.disk;

import io.metastore.engine.Engine;

/**
 * What a member's data takes on its disk, and what a new snapshot would change about that.
 *
 * @param replacedBytes the log and the old snapshot, which a new one makes needless
 * @param copyBytes what the new snapshot takes in their place
 * @param bufferedBytes what the engine has yet to write to its own files, and would write then
 * @param rewriteBytes the room that writing all data once more needs
 */
public record Footprint(long replacedBytes, long copyBytes, long bufferedBytes, long rewriteBytes) {
    /**
     * Measures an engine whose snapshots contain the whole state, by the last count of the files.
     */
    public static Footprint ofMemory(Engine engine, DirectoryFigures files) {
        long bytes = engine.snapshotBytes();
        return new Footprint(replacedBytes(files), bytes, 0, bytes);
    }

    /**
     * The same for an engine with files of its own.
     *
     * @param linked whether its snapshots are links to these files, and no copies
     */
    public static Footprint ofDatabase(Engine engine, DirectoryFigures files, boolean linked) {
        return new Footprint(
                replacedBytes(files),
                linked ? 0 : files.state().bytes(),
                engine.snapshotBytes(),
                engine.sizeInUseBytes());
    }

    private static long replacedBytes(DirectoryFigures files) {
        return files.log().bytes() + files.unsharedSnapshotBytes();
    }

    /**
     * What the disk gets back with a new snapshot. Negative if that is larger than what it
     * replaces.
     */
    long gainBytes() {
        return replacedBytes - copyBytes;
    }

    /** The room that the new snapshot needs before anything can be deleted. */
    long snapshotBytes() {
        return copyBytes + bufferedBytes;
    }
}
