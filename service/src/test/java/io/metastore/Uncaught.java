package io.metastore;

import java.util.ArrayList;
import java.util.List;

/** Collects what reaches the process's handler of uncaught failures. */
public final class Uncaught {
    private Uncaught() {}

    /** The failures that an action reports on the calling thread. */
    public static synchronized List<Throwable> during(Runnable action) {
        List<Throwable> failures = new ArrayList<>();
        Thread caller = Thread.currentThread();
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> {
                    if (thread.equals(caller)) {
                        failures.add(failure);
                    }
                });
        try {
            action.run();
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
        return failures;
    }
}
