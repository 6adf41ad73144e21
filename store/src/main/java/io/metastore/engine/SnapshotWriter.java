package io.metastore.engine;

import java.nio.file.Path;

/** Writes the state of an engine to a directory. */
@FunctionalInterface
public interface SnapshotWriter {
    /**
     * Captures the state at the time of the call or a later one. Called by the writer of the
     * engine.
     *
     * @param directory an empty directory
     * @return a task that writes the files. Run it once, on any thread. It does not block reads and
     *     writes
     */
    Runnable begin(Path directory);
}
