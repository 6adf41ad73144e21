package io.metastore.copy;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** Lets threads wait for a condition that others change. Any thread. */
public final class Signal {
    private final Platform platform;
    private final AtomicReference<CompletableFuture<Boolean>> next =
            new AtomicReference<>(new CompletableFuture<>());

    public Signal(Platform platform) {
        this.platform = platform;
    }

    /** A condition may have changed. */
    public void raise() {
        Objects.requireNonNull(next.getAndSet(new CompletableFuture<>())).complete(true);
    }

    /** Returns whether the condition has become true in time. */
    public boolean await(BooleanSupplier condition, long millis) {
        for (long end = platform.steadyMillis() + millis; ; ) {
            CompletableFuture<Boolean> raised = Objects.requireNonNull(next.get());
            if (condition.getAsBoolean()) {
                return true;
            }
            long rest = end - platform.steadyMillis();
            if (rest <= 0) {
                return false;
            }
            var _ = platform.await(raised, rest);
        }
    }
}
