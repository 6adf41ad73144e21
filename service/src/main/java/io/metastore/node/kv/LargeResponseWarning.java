package io.metastore.node.kv;

import io.metastore.log.LogLine;
import io.metastore.log.Occasional;
import io.metastore.node.runtime.NodeEnvironment;
import java.time.Duration;

/**
 * Tells operators why a small write was called too large. Its client gets etcd's error, whose text
 * must not change. Any thread.
 */
public final class LargeResponseWarning {
    private final NodeEnvironment environment;

    /** A client decides how often it happens. */
    private final Occasional lines;

    public LargeResponseWarning(NodeEnvironment environment) {
        this.environment = environment;
        lines = new Occasional(Duration.ofMinutes(1), environment.nanoTime());
    }

    void refused(long responseBytesMax) {
        if (lines.takeTurn()) {
            String text =
                    "a write was refused as too large, because its response would exceed %d bytes, a"
                            + " third of message-memory-bytes; ask for fewer keys or no previous"
                            + " values, or raise that setting";
            environment.events().happened(LogLine.warn(text.formatted(responseBytesMax)));
        }
    }
}
