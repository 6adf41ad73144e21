package io.metastore.jdk;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** Makes threads that have a name and do not keep the JVM running. */
public final class Threads {
    private Threads() {}

    /** A thread that has not started. */
    public static Thread daemon(String name, Runnable task) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    @CanIgnoreReturnValue
    public static Thread start(String name, Runnable task) {
        Thread thread = daemon(name, task);
        thread.start();
        return thread;
    }

    /** For a pool with one thread. */
    public static ThreadFactory named(String name) {
        return task -> daemon(name, task);
    }

    /** Appends 1, 2 and so on to the name. */
    public static ThreadFactory numbered(String name) {
        var count = new AtomicInteger();
        return task -> daemon(name + "-" + count.incrementAndGet(), task);
    }
}
