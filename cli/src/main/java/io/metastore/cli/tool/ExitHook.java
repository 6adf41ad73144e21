package io.metastore.cli.tool;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.locks.LockSupport;

/** Cleans up if the process ends in the middle of something, for example after Ctrl-C. */
public final class ExitHook implements AutoCloseable {
    /** May fail with an exception that nobody sees. */
    public interface CleanUp {
        void run() throws IOException;
    }

    private final Thread hook;

    public ExitHook(CleanUp cleanUp) {
        hook = new Thread(() -> run(cleanUp), "exit-hook");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private static void run(CleanUp cleanUp) {
        try {
            cleanUp.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Does not return if the process is already ending, because it could only report errors. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            while (true) {
                LockSupport.park();
            }
        }
    }
}
