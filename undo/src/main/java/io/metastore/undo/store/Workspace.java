package io.metastore.undo.store;

import java.nio.file.Path;

/**
 * Where an undo keeps what grows with its keys. It asks before it takes more, and ends with the
 * exception by which that is refused.
 */
public interface Workspace {

    Path directory();

    /** A negative number gives back what was taken. */
    void takeHeap(long bytes);

    void takeDisk(long bytes);

    /** For work whose memory is dropped before the undo ends. Used by one thread. */
    final class Part implements Workspace {
        private final Workspace whole;
        private long heapBytes;

        public Part(Workspace whole) {
            this.whole = whole;
        }

        /** Gives back the heap that was taken through this part so far. */
        public void giveHeapBack() {
            takeHeap(-heapBytes);
        }

        @Override
        public Path directory() {
            return whole.directory();
        }

        @Override
        public void takeHeap(long bytes) {
            whole.takeHeap(bytes);
            heapBytes += bytes;
        }

        @Override
        public void takeDisk(long bytes) {
            whole.takeDisk(bytes);
        }
    }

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
