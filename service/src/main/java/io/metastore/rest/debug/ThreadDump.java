package io.metastore.rest.debug;

import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;

/** The stacks of all threads, in a form like that of {@code jstack}. Blocks. */
final class ThreadDump {
    private ThreadDump() {}

    static String take() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        // To list all locks of java.util.concurrent, the JVM would stop and search the whole heap.
        ThreadInfo[] all = threads.dumpAllThreads(true, false);
        Arrays.sort(all, Comparator.comparing(ThreadInfo::getThreadName));
        var text = new StringBuilder("%d threads at %s\n".formatted(all.length, Instant.now()));
        long[] deadlocked = threads.findDeadlockedThreads();
        if (deadlocked != null) {
            text.append("Deadlock of the threads %s\n".formatted(Arrays.toString(deadlocked)));
        }
        for (ThreadInfo thread : all) {
            long cpuNanos = Math.max(0, threads.getThreadCpuTime(thread.getThreadId()));
            text.append("\n\"%s\" #%s".formatted(thread.getThreadName(), thread.getThreadId()));
            text.append(" cpu=%sms\n".formatted(TimeUnit.NANOSECONDS.toMillis(cpuNanos)));
            text.append("   java.lang.Thread.State: %s\n".formatted(thread.getThreadState()));
            stack(thread, text);
        }
        return text.toString();
    }

    /** Without class loader and module, as tools for thread dumps expect it. */
    private static StackTraceElement plain(StackTraceElement frame) {
        return new StackTraceElement(
                frame.getClassName(),
                frame.getMethodName(),
                frame.getFileName(),
                frame.getLineNumber());
    }

    /** A lock is named by its class and identity, never by its content. */
    private static void stack(ThreadInfo thread, StringBuilder text) {
        StackTraceElement[] frames = thread.getStackTrace();
        for (int depth = 0; depth < frames.length; depth++) {
            text.append("\tat ").append(plain(frames[depth])).append('\n');
            if (depth == 0 && thread.getLockName() != null) {
                String owner = thread.getLockOwnerName();
                text.append("\t- waiting for ").append(thread.getLockName());
                text.append(owner == null ? "\n" : " owned by \"" + owner + "\"\n");
            }
            for (MonitorInfo monitor : thread.getLockedMonitors()) {
                if (monitor.getLockedStackDepth() == depth) {
                    text.append("\t- locked ").append(monitor).append('\n');
                }
            }
        }
    }
}
