package io.metastore.engine.values;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** What value files need of a file system. Any thread; an interrupt has no effect. */
public interface ValueDisk {
    ValueDisk SYSTEM = new SystemDisk();

    /** An open file. */
    interface Handle extends Closeable {
        /** Fills the buffer, or throws {@link java.io.EOFException}. */
        void read(ByteBuffer target, long position) throws IOException;

        /** Writes all that remains in the buffer. */
        void write(ByteBuffer source, long position) throws IOException;

        void sync() throws IOException;

        long size() throws IOException;
    }

    /** Opens a file for reading. */
    Handle open(Path file) throws IOException;

    /** Creates a file that must not exist. */
    Handle create(Path file) throws IOException;

    /** Makes the names in a directory durable. */
    void syncNames(Path directory) throws IOException;

    void delete(Path file) throws IOException;
}
