package io.metastore.engine.values;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * The real file system. An interrupt of one reader would close a {@code FileChannel} for all
 * threads. It does not close an asynchronous channel, so this uses one that works on the caller's
 * thread.
 */
final class SystemDisk implements ValueDisk {
    /** Java keeps a native buffer for each thread, as large as the thread's largest read. */
    private static final int READ_BYTES_MAX = 64 << 10;

    @Override
    public Handle open(Path file) throws IOException {
        return open(file, Set.of(READ));
    }

    @Override
    public Handle create(Path file) throws IOException {
        return open(file, Set.of(CREATE_NEW, READ, WRITE));
    }

    private static Handle open(Path file, Set<OpenOption> options) throws IOException {
        return new Channel(
                AsynchronousFileChannel.open(
                        file, options, MoreExecutors.newDirectExecutorService()));
    }

    @Override
    public void syncNames(Path directory) throws IOException {
        try (Handle names = open(directory)) {
            names.sync();
        }
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    private record Channel(AsynchronousFileChannel channel) implements Handle {
        @Override
        public void read(ByteBuffer target, long position) throws IOException {
            int end = target.limit();
            for (long at = position; target.position() < end; ) {
                target.limit(Math.min(end, target.position() + READ_BYTES_MAX));
                int bytes = result(channel.read(target, at));
                if (bytes < 0) {
                    throw new EOFException();
                }
                at += bytes;
            }
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            for (long at = position; source.hasRemaining(); ) {
                at += result(channel.write(source, at));
            }
        }

        @Override
        public void sync() throws IOException {
            channel.force(false);
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }

        private static int result(Future<Integer> done) throws IOException {
            try {
                return Objects.requireNonNull(Futures.getDone(done));
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
            }
        }
    }
}
