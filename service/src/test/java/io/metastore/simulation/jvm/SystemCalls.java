package io.metastore.simulation.jvm;

import io.metastore.sharing.HeapUse;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The clocks, random numbers and threads of rewritten classes. */
public final class SystemCalls {
    private static final Executor COMMON_POOL = task -> Jvm.current().start("common", task);

    private SystemCalls() {}

    /** Netty takes its first reading for the origin, in whichever life that is. */
    @Replaces("java/lang/System.nanoTime")
    public static long nanoTime() {
        return SimulatedThread.isInitializing() || JdkHooks.clock == null
                ? 0
                : JdkHooks.clock.getAsLong();
    }

    @Replaces("java/lang/System.currentTimeMillis")
    public static long currentTimeMillis() {
        return Jvm.current() == null ? 0 : Jvm.current().machine.wallMillis().getAsLong();
    }

    /** Budgets follow the heap, and a life must not depend on that of the simulation. */
    @Replaces("java/lang/Runtime.maxMemory")
    public static long maxMemory(Runtime unused) {
        return 1 << 30;
    }

    @Replaces("io/metastore/sharing/HeapUse.shareBytes")
    public static long shareBytes(HeapUse use, long heapBytes) {
        boolean ofLog = use == HeapUse.LOG || use == HeapUse.UNSYNCED || use == HeapUse.UNCOMMITTED;
        return ofLog && Jvm.current() != null
                ? Jvm.current().logBytes
                : use.shareBytes(heapBytes, true);
    }

    @Replaces("java/util/concurrent/ThreadLocalRandom.nextInt")
    public static int nextInt(ThreadLocalRandom unused, int origin, int bound) {
        return SimulatedThread.random().nextInt(origin, bound);
    }

    @Replaces("java/util/concurrent/ThreadLocalRandom.nextLong")
    public static long nextLong(ThreadLocalRandom unused, long bound) {
        return SimulatedThread.random().nextLong(bound);
    }

    @Replaces("java/security/SecureRandom.nextLong")
    public static long nextLong(SecureRandom unused) {
        return SimulatedThread.random().nextLong();
    }

    @Replaces("java/lang/Thread.<init>")
    public static Thread thread(Runnable task) {
        return thread(task, "");
    }

    @Replaces("java/lang/Thread.<init>")
    public static Thread thread(Runnable task, String name) {
        return SimulatedThread.create(Jvm.current(), name, task);
    }

    @Replaces("io/netty/util/concurrent/FastThreadLocalThread.<init>")
    public static Thread thread(ThreadGroup unused, Runnable task, String name) {
        return thread(task, name);
    }

    @Replaces("java/lang/Thread.sleep")
    public static void sleep(long millis) {
        SimulatedThread.sleep(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** The garbage collector would shut the original down. */
    @Replaces("java/util/concurrent/Executors.newSingleThreadExecutor")
    public static ExecutorService singleThread(ThreadFactory factory) {
        return Executors.newFixedThreadPool(1, factory);
    }

    /** Only the garbage collector frees what a crashed process has outside the heap. */
    @Replaces("java/nio/ByteBuffer.allocateDirect")
    public static ByteBuffer allocateDirect(int bytes) {
        return ByteBuffer.allocate(bytes);
    }

    @Replaces("java/util/concurrent/CompletableFuture.delayedExecutor")
    public static Executor delayed(long delay, TimeUnit unit) {
        return delayed(delay, unit, COMMON_POOL);
    }

    @Replaces("java/util/concurrent/CompletableFuture.delayedExecutor")
    public static Executor delayed(long delay, TimeUnit unit, Executor executor) {
        return task -> later(unit.toNanos(delay), () -> executor.execute(task));
    }

    @Replaces("java/util/concurrent/CompletableFuture.orTimeout")
    public static <T> CompletableFuture<T> orTimeout(
            CompletableFuture<T> future, long delay, TimeUnit unit) {
        later(unit.toNanos(delay), () -> future.completeExceptionally(new TimeoutException()));
        return future;
    }

    @Replaces("java/util/concurrent/CompletableFuture.thenRunAsync")
    public static CompletableFuture<Void> thenRunAsync(CompletableFuture<?> future, Runnable task) {
        return future.thenRunAsync(task, COMMON_POOL);
    }

    private static void later(long nanos, Runnable task) {
        Jvm jvm = Jvm.current();
        jvm.after(nanos, () -> jvm.start("delayed", task));
    }
}
