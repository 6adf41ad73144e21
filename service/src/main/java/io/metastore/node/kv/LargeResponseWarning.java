package io.metastore.node.kv;

import io.metastore.log.LogLine;
import io.metastore.node.runtime.NodeEnvironment;
import java.util.concurrent.TimeUnit;

/**
 * Tells operators why a small write was called too large. Its client gets etcd's error, whose text
 * must not change. Any thread.
 */
public final class LargeResponseWarning {
    /** A client decides how often it happens. */
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final NodeEnvironment environment;
    private long nextNanos;

    public LargeResponseWarning(NodeEnvironment environment) {
        this.environment = environment;
        nextNanos = environment.nanoTime().getAsLong();
    }

    void refused(long responseBytesMax) {
        if (isDue()) {
            String text =
                    "a write was refused as too large, because its response would exceed %d bytes, a"
                            + " third of message-memory-bytes; ask for fewer keys or no previous"
                            + " values, or raise that setting";
            environment.events().happened(LogLine.warn(text.formatted(responseBytesMax)));
        }
    }

    private synchronized boolean isDue() {
        long now = environment.nanoTime().getAsLong();
        if (now - nextNanos < 0) {
            return false;
        }
        nextNanos = now + PAUSE_NANOS;
        return true;
    }
}
