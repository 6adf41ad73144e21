package io.metastore.engine.values;

import io.metastore.engine.values.Pointer.Extent;
import io.metastore.jdk.Background;
import io.metastore.jdk.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Brings appended bytes to the disk on a thread of its own, so that no commit waits for that. After
 * a failure it does nothing more, because Linux reports a lost write only once.
 *
 * <p>One thread appends, and never takes the lock, which is held while the disk works.
 */
final class ValueWriter {
    /** The thread begins when so much is waiting. */
    private static final int WRITE_BYTES = 512 << 10;

    /** A larger sync would hold up those of the Raft log. */
    private static final int UNSYNCED_BYTES_MAX = 2 << 20;

    private static final int IDLE_SECONDS_MAX = 60;

    private static final class Piece {
        final ValueFile file;
        final int offset;
        final byte[] bytes;

        Piece(ValueFile file, int offset, byte[] bytes) {
            this.file = file;
            this.offset = offset;
            this.bytes = bytes;
        }
    }

    private final Path directory;
    private final ValueDisk disk;
    private final Queue<Piece> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong unwrittenBytes = new AtomicLong();
    private final AtomicBoolean requested = new AtomicBoolean();
    private final ExecutorService thread =
            new ThreadPoolExecutor(
                    0,
                    1,
                    IDLE_SECONDS_MAX,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Threads.named("value-writer"));
    private volatile @Nullable IOException failure;

    /** Guards the fields below. Fair, so that a sync gets its turn on a busy disk. */
    private final Lock lock = new ReentrantLock(true);

    private final Set<ValueFile> unsynced = new LinkedHashSet<>();
    private long unsyncedBytes;
    private boolean hasNewNames;
    private @Nullable ByteBuffer buffer;

    ValueWriter(Path directory, ValueDisk disk) {
        this.directory = directory;
        this.disk = disk;
    }

    /** The caller must not modify the array afterwards. */
    Extent append(ValueFile file, byte[] bytes) {
        Extent extent = file.append(bytes);
        waiting.add(new Piece(file, extent.offset(), bytes));
        unwrittenBytes.addAndGet(bytes.length);
        requestIfDue();
        return extent;
    }

    private void requestIfDue() {
        if (unwrittenBytes.get() >= WRITE_BYTES && requested.compareAndSet(false, true)) {
            thread.execute(Background.vital(this::writeBehind));
        }
    }

    long unwrittenBytes() {
        return unwrittenBytes.get();
    }

    @Nullable IOException failure() {
        return failure;
    }

    private void writeBehind() {
        lock.lock();
        try {
            if (!thread.isShutdown() && failure == null) {
                writeWaiting();
                requested.set(false);
                requestIfDue();
            }
        } catch (IOException e) {
            failure = e;
        } finally {
            lock.unlock();
        }
    }

    /** Returns when all that was appended before the call survives a loss of power. */
    void sync() throws IOException {
        lock.lock();
        try {
            if (failure != null) {
                throw failure;
            }
            writeWaiting();
            syncFiles();
            if (hasNewNames) {
                disk.syncNames(directory);
                hasNewNames = false;
            }
        } catch (IOException e) {
            failure = e;
            throw e;
        } finally {
            lock.unlock();
        }
    }

    /** Leaves what is appended meanwhile, so that it ends under any load. */
    private void writeWaiting() throws IOException {
        for (int left = waiting.size(); left > 0; ) {
            List<Piece> adjacent = new ArrayList<>(List.of(waiting.remove()));
            while (adjacent.size() < left && waiting.element().file == adjacent.getFirst().file) {
                adjacent.add(waiting.remove());
            }
            left -= adjacent.size();
            write(adjacent);
        }
        if (unsyncedBytes >= UNSYNCED_BYTES_MAX) {
            syncFiles();
        }
    }

    private void write(List<Piece> adjacent) throws IOException {
        ValueFile file = adjacent.getFirst().file;
        if (!file.exists()) {
            hasNewNames = true;
            file.create(disk);
        }
        unsynced.add(file);
        if (buffer == null) {
            buffer = ByteBuffer.allocateDirect(WRITE_BYTES / 2);
        }
        long position = adjacent.getFirst().offset;
        for (Piece piece : adjacent) {
            for (int at = 0; at < piece.bytes.length; ) {
                int part = Math.min(buffer.remaining(), piece.bytes.length - at);
                buffer.put(piece.bytes, at, part);
                at += part;
                position += buffer.hasRemaining() ? 0 : drain(buffer, file, position);
            }
        }
        long bytes = position + drain(buffer, file, position) - adjacent.getFirst().offset;
        adjacent.forEach(piece -> file.written(piece.offset));
        unsyncedBytes += bytes;
        unwrittenBytes.addAndGet(-bytes);
    }

    /** Returns how many bytes the buffer had. */
    private static int drain(ByteBuffer buffer, ValueFile file, long position) throws IOException {
        int bytes = buffer.position();
        file.handle().write(buffer.flip(), position);
        buffer.clear();
        return bytes;
    }

    private void syncFiles() throws IOException {
        for (ValueFile file : unsynced) {
            file.handle().sync();
        }
        unsynced.clear();
        unsyncedBytes = 0;
    }

    /** Drops what has not been written. */
    void close() {
        lock.lock();
        try {
            thread.shutdown();
        } finally {
            lock.unlock();
        }
    }
}
