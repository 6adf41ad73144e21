package io.metastore.undo.store;

import java.nio.file.Path;

/**
 * Where an undo keeps what grows with its keys. It asks before it takes more, and ends with the
 * exception by which that is refused.
 */
public interface Workspace {

    Path directory();

    void takeHeap(long bytes);

    void takeDisk(long bytes);

    /** Without limits. */
    static Workspace in(Path directory) {
        return new Workspace() {
            @Override
            public Path directory() {
                return directory;
            }

            @Override
            public void takeHeap(long bytes) {
                // The process has nothing else to do.
            }

            @Override
            public void takeDisk(long bytes) {
                // A full disk fails the write.
            }
        };
    }
}
