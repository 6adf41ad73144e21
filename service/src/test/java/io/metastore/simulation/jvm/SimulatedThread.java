package io.metastore.simulation.jvm;

import io.metastore.simulation.process.Lane;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A virtual thread that runs only in the steps of its {@link Lane}, each time until it parks or is
 * preempted. In between it is pinned, so that nothing else in the JVM can end a step.
 */
public final class SimulatedThread {
    private static final long WAKE_NANOS_MAX = 40_000;
    private static final long PREEMPTED_NANOS_MAX = 300_000;
    private static final long SPIN_NANOS = 200_000;
    private static final long NEVER = Long.MAX_VALUE;

    private static final String CONTINUATION = "jdk.internal.vm.Continuation";
    private static final MethodHandle PIN = internal(CONTINUATION, "pin");
    private static final MethodHandle UNPIN = internal(CONTINUATION, "unpin");
    private static final MethodHandle CREATE =
            internal(
                    "java.lang.ThreadBuilders",
                    "newVirtualThread",
                    Executor.class,
                    String.class,
                    int.class,
                    Runnable.class);

    private static @Nullable SimulatedThread current;

    static {
        JdkHooks.parking = nanos -> current.park(nanos);
        JdkHooks.resumed = () -> current.resume();
    }

    private final Jvm jvm;
    private final Thread thread;

    /** Null until it starts, because class initializers create threads that never do. */
    private @Nullable Lane lane;

    private long sleepNanos;
    private long deadlineNanos = NEVER;
    private long alarmNanos = NEVER;
    private int atomic;
    private int initializers;

    private SimulatedThread(Jvm jvm, String name, Runnable task) {
        this.jvm = jvm;
        Executor scheduler = this::schedule;
        Runnable body = () -> run(task);
        try {
            thread = (Thread) CREATE.invokeExact(scheduler, name, 0, body);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** A thread that has not started. */
    static Thread create(Jvm jvm, String name, Runnable task) {
        return new SimulatedThread(jvm, name, task).thread;
    }

    private static MethodHandle internal(String type, String name, Class<?>... parameters) {
        try {
            Method method = Class.forName(type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return MethodHandles.lookup().unreflect(method);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "this needs the options of src/test/checks/consensus.sh", e);
        }
    }

    private static void call(MethodHandle method) {
        try {
            method.invokeExact();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private void run(Runnable task) {
        call(PIN);
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            jvm.uncaught(thread, e);
        } finally {
            call(UNPIN);
        }
    }

    private void schedule(Runnable continuation) {
        if (lane == null) {
            lane = jvm.lane(thread.getName());
        }
        long nanos = sleepNanos + lane.mostlyUpTo(WAKE_NANOS_MAX);
        sleepNanos = 0;
        lane.after(nanos, "runs", () -> step(continuation));
    }

    private void step(Runnable continuation) {
        Thread carrier = JdkHooks.running;
        JdkHooks.running = thread;
        current = this;
        jvm.within(continuation);
        current = null;
        JdkHooks.running = carrier;
    }

    private void park(long nanos) {
        if (nanos > 0 && nanos < NEVER / 2) {
            deadlineNanos = jvm.nowNanos() + nanos;
            setAlarm();
        }
        call(UNPIN);
    }

    private void resume() {
        call(PIN);
        deadlineNanos = NEVER;
    }

    /** Most waits end early, so an earlier alarm serves the next one too. */
    private void setAlarm() {
        if (deadlineNanos < alarmNanos) {
            long at = deadlineNanos;
            alarmNanos = at;
            lane.after(at - jvm.nowNanos(), "alarm", () -> ring(at));
        }
    }

    private void ring(long at) {
        if (at == alarmNanos) {
            alarmNanos = NEVER;
            if (deadlineNanos <= jvm.nowNanos()) {
                LockSupport.unpark(thread);
            } else {
                setAlarm();
            }
        }
    }

    /** False in the steps of clients, faults and checks. */
    static boolean isCurrent() {
        return current != null;
    }

    /** Whether this thread is in the initializer of a class. */
    static boolean isInitializing() {
        return current != null && current.initializers > 0;
    }

    /** The numbers of this thread. */
    static SplittableRandom random() {
        return current == null || isInitializing()
                ? new SplittableRandom(0)
                : current.lane.random();
    }

    /** Lets others run, whatever interrupts this thread. Never returns if its process has ended. */
    @SuppressWarnings("ThreadPriorityCheck") // this class is the scheduler
    static void sleep(long nanos) {
        if (current != null && current.atomic == 0) {
            current.sleepNanos = nanos;
            call(UNPIN);
            Thread.yield();
            call(PIN);
        }
    }

    /** Ends the step here if it belongs to a process that has ended. */
    public static void stopIfDead() {
        if (current != null && !current.jvm.isAlive()) {
            current.atomic = 0;
            sleep(0);
        }
    }

    public static void preempt() {
        SimulatedThread self = current;
        if (self != null
                && self.atomic == 0
                && self.lane.random().nextInt(self.jvm.preemptOneIn) == 0) {
            sleep(self.lane.mostlyUpTo(PREEMPTED_NANOS_MAX));
        }
    }

    public static void spin() {
        sleep(SPIN_NANOS);
    }

    public static void beginInitializer() {
        if (current != null) {
            current.initializers++;
            current.atomic++;
        }
    }

    public static void endInitializer() {
        if (current != null) {
            current.initializers--;
            current.atomic--;
        }
    }

    /** Until {@link #endAtomic}, this thread is not preempted. */
    public static void beginAtomic() {
        if (current != null) {
            current.atomic++;
        }
    }

    public static void endAtomic() {
        if (current != null) {
            current.atomic--;
        }
    }
}
