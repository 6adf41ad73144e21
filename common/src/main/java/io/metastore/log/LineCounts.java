package io.metastore.log;

import java.util.concurrent.atomic.LongAdder;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * Counts the warnings and errors in the log. Unexpected failures are logged wherever they happen,
 * so this also counts them. Any thread.
 */
public final class LineCounts extends Handler {
    private static final LineCounts OF_THIS_PROCESS = new LineCounts();

    private final LongAdder warnings = new LongAdder();
    private final LongAdder errors = new LongAdder();

    LineCounts() {}

    public static LineCounts ofThisProcess() {
        return OF_THIS_PROCESS;
    }

    public long warnings() {
        return warnings.sum();
    }

    public long errors() {
        return errors.sum();
    }

    @Override
    public void publish(LogRecord line) {
        int level = line.getLevel().intValue();
        if (level >= Level.SEVERE.intValue()) {
            errors.increment();
        } else if (level >= Level.WARNING.intValue()) {
            warnings.increment();
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
