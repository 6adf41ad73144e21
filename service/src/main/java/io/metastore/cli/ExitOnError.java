package io.metastore.cli;

import com.google.common.util.concurrent.Uninterruptibles;
import io.metastore.cli.flags.ExitCode;
import io.metastore.jdk.Threads;
import java.time.Duration;

/**
 * Ends a command when an {@link Error} ends any of its threads. An agent or a follower would
 * otherwise run on without a part of its work. A member replaces this with a handler of its own.
 */
final class ExitOnError implements Thread.UncaughtExceptionHandler {
    private static final Duration CLEAN_UP_MAX = Duration.ofSeconds(10);

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        try {
            System.err.println("Error: unexpected failure in the thread " + thread.getName());
            failure.printStackTrace(System.err);
        } finally {
            if (failure instanceof Error) {
                exit();
            }
        }
    }

    /** The hooks that clean up may wait for the thread that has failed, or find no memory. */
    private static void exit() {
        try {
            Threads.start("exit", () -> System.exit(ExitCode.FAILURE));
            Uninterruptibles.sleepUninterruptibly(CLEAN_UP_MAX);
        } finally {
            Runtime.getRuntime().halt(ExitCode.FAILURE);
        }
    }
}
