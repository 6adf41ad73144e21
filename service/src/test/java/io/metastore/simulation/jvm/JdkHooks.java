package io.metastore.simulation.jvm;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * What the rewritten classes of {@code java.util.concurrent} call. It is on the boot class path,
 * and so can use no other class of the tests.
 */
public final class JdkHooks {
    /** The one thread that lives in virtual time at this moment. */
    public static Thread running;

    public static LongSupplier clock;
    public static LongConsumer parking;
    public static Runnable resumed;

    private JdkHooks() {}

    public static long nanoTime() {
        return Thread.currentThread().equals(running) ? clock.getAsLong() : System.nanoTime();
    }

    /** A virtual thread is about to park, for so long or, with 0, without a limit. */
    public static void parking(long nanos) {
        parking.accept(nanos);
    }

    public static void resumed() {
        resumed.run();
    }

    /** Virtual time does not pass while a thread spins. */
    public static void onSpinWait() {
        LockSupport.parkNanos(1_000);
    }
}
