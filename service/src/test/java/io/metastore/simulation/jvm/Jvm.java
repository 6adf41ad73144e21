package io.metastore.simulation.jvm;

import io.metastore.simulation.process.Lane;
import io.metastore.simulation.process.Process;
import io.metastore.simulation.process.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What one simulated process has for itself: threads, monitors, static fields and sockets. */
public final class Jvm {
    /** The odds of a preemption at a lock. Each process has one of them. */
    private static final List<Integer> PREEMPT_ONE_IN = List.of(10, 50, 300, 10_000);

    /**
     * What outlasts a process.
     *
     * @param id names it in the network
     */
    public record Machine(long id, SimulatedFiles files, Ports ports, LongSupplier wallMillis) {}

    private static @Nullable Jvm current;

    final Machine machine;
    final int preemptOneIn;
    final IdentityHashMap<Object, Monitors.Monitor> monitors = new IdentityHashMap<>();
    final Map<String, Object> statics = new HashMap<>();
    final List<SimulatedSocket> sockets = new ArrayList<>();

    long logBytes = 64 << 20;

    private final Scheduler scheduler;
    private final Process process;
    private final Lane kernel;
    private boolean exiting;

    public Jvm(Scheduler scheduler, Process process, Machine machine) {
        this.scheduler = scheduler;
        this.process = process;
        this.machine = machine;
        this.kernel = lane("kernel");
        this.preemptOneIn = PREEMPT_ONE_IN.get(kernel.random().nextInt(PREEMPT_ONE_IN.size()));
        useClockOf(scheduler);
    }

    private static void useClockOf(Scheduler scheduler) {
        JdkHooks.running = JdkHooks.running == null ? Thread.currentThread() : JdkHooks.running;
        JdkHooks.clock = scheduler::nowNanos;
    }

    /** Sets the memory for entries of the log, before the member is created. */
    public void setLogBytes(long bytes) {
        logBytes = bytes;
    }

    /** The one whose code runs; null between the steps of processes. */
    static @Nullable Jvm current() {
        return current;
    }

    /** Adds a line to the trace of the process that runs, if any does. */
    public static void log(String text) {
        if (current != null) {
            current.scheduler.note(current.process, Thread.currentThread().getName(), text);
        }
    }

    /** Runs code that does not wait. The threads that it creates belong to this process. */
    public void within(Runnable code) {
        Jvm before = current;
        current = this;
        try {
            code.run();
        } finally {
            current = before;
        }
    }

    public void start(String name, Runnable task) {
        SimulatedThread.create(this, name, task).start();
    }

    /** One thread that runs tasks in order. */
    public Executor executor(String name) {
        return Executors.newFixedThreadPool(1, task -> SimulatedThread.create(this, name, task));
    }

    /** From now on, a thread may stumble over what another one has closed. */
    public void beginExit() {
        exiting = true;
    }

    /**
     * Releases what the process has left.
     *
     * @param powerLost whether the disk loses what was not synced, and nobody hears of the end
     */
    public void ended(boolean powerLost) {
        machine.ports().release(machine.id());
        List.copyOf(sockets).forEach(socket -> socket.abandon(powerLost));
        machine.files().processEnded(powerLost);
    }

    /** Breaks one of its connections, with all that is on its way. */
    public void resetConnection() {
        if (!sockets.isEmpty()) {
            sockets.get(kernel.random().nextInt(sockets.size())).reset();
        }
    }

    public void resetConnections() {
        List.copyOf(sockets).forEach(SimulatedSocket::reset);
    }

    void after(long nanos, Runnable step) {
        kernel.after(nanos, "timer", step);
    }

    Lane lane(String name) {
        return scheduler.lane(process, name);
    }

    long nowNanos() {
        return scheduler.nowNanos();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void uncaught(Thread thread, Throwable cause) {
        if (!exiting || cause instanceof Error) {
            scheduler.fail(new AssertionError(thread.getName() + " ended with " + cause, cause));
        }
    }
}
