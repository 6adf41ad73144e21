package io.metastore.app.reload;

import io.metastore.app.stop.StopSignals;
import io.metastore.disk.library.SystemLibrary;
import java.util.concurrent.CompletableFuture;

/** Handles SIGHUP, at which the JVM would end. Any thread. */
public final class ReloadSignal {
    private static final int SIGHUP = 1;
    private static final CompletableFuture<Runnable> RELOAD = new CompletableFuture<>();

    private ReloadSignal() {}

    /**
     * From now on, the signal does not end the process. It waits for {@link #passTo}.
     *
     * @return false if the process has inherited that it is ignored, as under nohup
     */
    public static boolean handle() {
        return StopSignals.replaceHangUp(() -> RELOAD.join().run());
    }

    /**
     * Handles the signal although it is ignored, which the JVM refuses. So a harmless function of
     * the C library takes it first. Returns whether that has worked.
     */
    public static boolean reclaim() {
        try {
            SystemLibrary.call("signal", SIGHUP, SystemLibrary.function("getpid"));
            return handle();
        } catch (RuntimeException e) {
            return false;
        }
    }

    public static void passTo(Runnable reload) {
        RELOAD.complete(reload);
    }
}
