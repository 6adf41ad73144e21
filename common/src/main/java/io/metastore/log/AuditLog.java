package io.metastore.log;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.metastore.jdk.Threads;
import io.metastore.text.ControlCharacters;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Writes who did what, one JSON object per line. A separate thread writes the lines, so that no
 * request waits for the disk. If too many lines wait, further ones are dropped and counted. Any
 * thread.
 */
public final class AuditLog implements AutoCloseable {
    /** Lines that may wait to be written. */
    static final int WAITING_MAX = 10_000;

    /** Writes nothing. */
    public static final AuditLog OFF = new AuditLog(null);

    /** The name of standard output in the settings. */
    public static final String STDOUT = "stdout";

    private static final Logger LOG = Logger.getLogger(AuditLog.class);
    private static final long CLOSE_SECONDS_MAX = 5;
    private static final String DROPPED_BEFORE = "dropped_before";
    private static final int NEW_LINE = '\n';
    private static final Map<String, Object> END = Map.of();

    private final BlockingQueue<Map<String, Object>> waiting =
            new ArrayBlockingQueue<>(WAITING_MAX);
    private final LongAdder dropped = new LongAdder();

    /** Lines that found no room since the last one that did. */
    private final AtomicLong untold = new AtomicLong();

    private final @Nullable OutputStream out;
    private final Thread writer = Threads.daemon("metastore-audit", this::write);

    AuditLog(@Nullable OutputStream out) {
        this.out = out;
        if (out != null) {

            writer.start();
        }
    }

    /**
     * Opens the log.
     *
     * @param target {@value #STDOUT}, or a file that is appended to
     * @param rotation when a file is replaced by a new one
     * @throws IOException if the file cannot be written
     */
    public static AuditLog open(String target, Rotation rotation) throws IOException {
        if (target.equals(STDOUT)) {
            return new AuditLog(new FileOutputStream(FileDescriptor.out));
        }
        Path file = Path.of(target).toAbsolutePath();
        if (file.getParent() != null) {
            Files.createDirectories(file.getParent());
        }
        return new AuditLog(new RotatedFile(file, rotation, Clock.systemUTC()));
    }

    public boolean isOn() {
        return out != null;
    }

    /** Writes a line soon. Never blocks. */
    public void write(Map<String, Object> line) {
        if (out == null) {
            return;
        }
        long missing = untold.getAndSet(0);
        if (!waiting.offer(afterGap(line, missing))) {
            dropped.increment();
            untold.addAndGet(missing + 1);
        }
    }

    /** A reader of the log must see where lines are missing. */
    private static Map<String, Object> afterGap(Map<String, Object> line, long missing) {
        if (missing == 0) {
            return line;
        }
        Map<String, Object> marked = new LinkedHashMap<>(line);
        marked.put(DROPPED_BEFORE, droppedBefore(line) + missing);
        return marked;
    }

    private static long droppedBefore(Map<String, Object> line) {
        return line.get(DROPPED_BEFORE) instanceof Long count ? count : 0;
    }

    /** Lines that were not written, because too many were waiting or the disk failed. */
    public long dropped() {
        return dropped.sum();
    }

    @SuppressWarnings("ReferenceEquality")
    private void write() {
        long failed = 0;
        try {
            for (var line = waiting.take(); line != END; line = waiting.take()) {
                try {
                    write(afterGap(line, failed), out);
                    failed = 0;
                } catch (IOException e) {
                    dropped.increment();
                    if (failed == 0) {
                        LOG.errorf("the audit log cannot be written: %s", e.getMessage());
                    }
                    failed += 1 + droppedBefore(line);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Map<String, Object> line, @Nullable OutputStream target) throws IOException {
        if (target != null) {
            String json = ControlCharacters.escaped(Json.MAPPER.writeValueAsString(line));
            target.write(json.getBytes(StandardCharsets.UTF_8));
            target.write(NEW_LINE);
            target.flush();
        }
    }

    /** Writes the lines that wait, for a few seconds at most. */
    @Override
    public void close() {
        if (out == null) {
            return;
        }
        try {
            if (waiting.offer(END, CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                writer.join(TimeUnit.SECONDS.toMillis(CLOSE_SECONDS_MAX));
            }
            out.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.errorf("the audit log cannot be closed: %s", e.getMessage());
        }
    }

    /** Loaded by the first line, because most members write none. */
    private static final class Json {
        private static final ObjectMapper MAPPER = new ObjectMapper();
    }
}
