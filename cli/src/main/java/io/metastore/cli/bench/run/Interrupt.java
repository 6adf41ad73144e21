package io.metastore.cli.bench.run;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Makes Ctrl-C end the measurement instead of the process. While this object is armed, the process
 * prints the results before it exits.
 */
final class Interrupt implements AutoCloseable {
    private static final long RESULT_SECONDS_MAX = 15;

    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch finished = new CountDownLatch(1);
    private final Thread hook = new Thread(this::shutdown, "bench-interrupt");

    private boolean armed;

    /** Called when the measurement starts. */
    void arm() {
        armed = true;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void shutdown() {
        asked.countDown();
        try {
            // If the results take longer than this, the process exits without them.
            var unused = finished.await(RESULT_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the user has pressed Ctrl-C. */
    boolean isAsked() {
        return asked.getCount() == 0;
    }

    /** Called after the results have been printed. */
    @Override
    public void close() {
        finished.countDown();
        if (armed && !isAsked()) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException ending) {
                // The process is already exiting, and the hook no longer waits.
                return;
            }
        }
    }
}
