package io.metastore.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Writes a large file to the disk in parts. If the system had to write all of it when the file is
 * synced, every other sync of the file system would wait, and with it the writes of all clients.
 * The last part is not synced. One thread.
 */
public final class SteadyOutput implements WritableByteChannel {
    /** Larger parts delay others for longer; smaller ones make the file take longer. */
    static final int PART_BYTES = 1 << 20;

    /** A busy machine must not slow a paced file down further: the log grows meanwhile. */
    static final long PAUSE_NANOS_MAX = 25_000_000;

    private final WritableByteChannel file;
    private final Sync sync;
    private long unsyncedBytes;

    public SteadyOutput(FileChannel file) {
        this(file, () -> file.force(false));
    }

    /** For a file that nobody waits for. Requests get the disk and the processor between parts. */
    public static SteadyOutput paced(FileChannel file) {
        return new SteadyOutput(
                file, paced(() -> file.force(false), System::nanoTime, LockSupport::parkNanos));
    }

    /** Pauses after each part for five times the time that it took to make and write it. */
    static Sync paced(Sync sync, LongSupplier nanoTime, LongConsumer pause) {
        long[] resumedNanos = {nanoTime.getAsLong()};
        return () -> {
            sync.run();
            pause.accept(Math.min(PAUSE_NANOS_MAX, 5 * (nanoTime.getAsLong() - resumedNanos[0])));
            resumedNanos[0] = nanoTime.getAsLong();
        };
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
