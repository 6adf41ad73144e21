package io.metastore.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;

/**
 * Writes a large file to the disk in parts. If the system had to write all of it when the file is
 * synced, every other sync of the file system would wait, and with it the writes of all clients.
 * The last part is not synced. One thread.
 */
public final class SteadyOutput implements WritableByteChannel {
    /** Larger parts delay others for longer; smaller ones make the file take longer. */
    static final int PART_BYTES = 1 << 20;

    private final WritableByteChannel file;
    private final Sync sync;
    private long unsyncedBytes;

    public SteadyOutput(FileChannel file) {
        this(file, () -> file.force(false));
    }

    SteadyOutput(WritableByteChannel file, Sync sync) {
        this.file = file;
        this.sync = sync;
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        int written = file.write(bytes);
        unsyncedBytes += written;
        if (unsyncedBytes >= PART_BYTES) {
            sync.run();
            unsyncedBytes = 0;
        }
        return written;
    }

    @Override
    public boolean isOpen() {
        return file.isOpen();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** Waits until the disk has everything that was written. */
    @FunctionalInterface
    interface Sync {
        void run() throws IOException;
    }
}
