package io.metastore.log;

import io.metastore.jdk.Threads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * An output of the log that does not stop a member when its disk hangs or nobody reads its pipe. A
 * thread of its own writes each line. The caller waits for that, so that the last words of a
 * process are not lost, but only briefly. Then nobody waits until the output has caught up. Called
 * under the lock of the handler, which flushes after each line.
 */
final class ImpatientOutput extends OutputStream {
    /**
     * How long a caller waits until the thread begins to write. That takes long on a busy machine.
     */
    static final long PATIENCE_MILLIS = 500;

    /** How long it then waits for the write. Clients notice this once when a disk stalls. */
    static final long WRITE_MILLIS_MAX = 20;

    /** Lines that may wait for the output. Further ones are dropped. */
    static final int WAITING_MAX = 1000;

    private final OutputStream out;
    private final LongFunction<byte[]> gapLine;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final ThreadPoolExecutor writer =
            new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(WAITING_MAX),
                    Threads.named("metastore-log"));
    private @Nullable Future<?> last;
    private long dropped;

    /**
     * @param gapLine the line that stands for a number of dropped ones
     */
    ImpatientOutput(OutputStream out, LongFunction<byte[]> gapLine) {
        this.out = out;
        this.gapLine = gapLine;
    }

    @Override
    public void write(int one) {
        line.write(one);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        line.write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
        if (line.size() == 0) {
            return;
        }
        byte[] bytes = line.toByteArray();
        line.reset();
        boolean keepsUp = last == null || last.isDone();
        long gap = dropped;
        var begun = new CountDownLatch(1);
        Future<?> written;
        try {
            written =
                    writer.submit(
                            () -> {
                                begun.countDown();
                                return emit(gap, bytes);
                            });
        } catch (RejectedExecutionException full) {
            dropped++;
            return;
        }
        last = written;
        dropped = 0;
        if (keepsUp) {
            await(begun, written);
        }
    }

    private boolean emit(long gap, byte[] bytes) throws IOException {
        if (gap > 0) {
            out.write(gapLine.apply(gap));
        }
        out.write(bytes);
        out.flush();
        return true;
    }

    private static void await(CountDownLatch begun, Future<?> written) throws IOException {
        try {
            if (begun.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)) {
                written.get(WRITE_MILLIS_MAX, TimeUnit.MILLISECONDS);
            }
        } catch (TimeoutException e) {
            // The line is written when the output works again.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }
}
