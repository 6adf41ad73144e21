package io.metastore.tests.faults;

import io.metastore.tests.client.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A fault that lasts until it is closed. */
interface Fault extends AutoCloseable {
    @Override
    void close();

    /** Stops something and lets it go on, again and again. */
    static Fault alternate(Runnable stop, Duration stopped, Runnable go, Duration going) {
        var ended = new AtomicBoolean();
        CompletableFuture<Void> done =
                CompletableFuture.runAsync(
                        () -> {
                            while (!ended.get()) {
                                stop.run();
                                Await.pause(stopped);
                                go.run();
                                Await.pause(going);
                            }
                        });
        return () -> {
            ended.set(true);
            done.join();
        };
    }
}
