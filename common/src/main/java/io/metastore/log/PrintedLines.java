package io.metastore.log;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jboss.logging.Logger;

/**
 * Replaces standard output or standard error, and logs each line that a library prints there. So
 * all output of a server has the configured layout.
 */
final class PrintedLines extends ByteArrayOutputStream {
    /** Longer lines are split. */
    private static final int LINE_BYTES_MAX = 8192;

    private final Logger logger;

    private PrintedLines(String name) {
        logger = Logger.getLogger(name);
    }

    static PrintStream as(String name) {
        return new PrintStream(new PrintedLines(name), true, StandardCharsets.UTF_8);
    }

    @Override
    public synchronized void write(int one) {
        if (one == '\n' || count >= LINE_BYTES_MAX) {
            end();
        }
        if (one != '\n' && one != '\r') {
            super.write(one);
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            write(bytes[i]);
        }
    }

    private void end() {
        String line = toString(StandardCharsets.UTF_8);
        reset();
        if (!line.isBlank()) {
            logger.info(line);
        }
    }
}
