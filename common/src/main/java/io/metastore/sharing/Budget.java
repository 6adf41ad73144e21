package io.metastore.sharing;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A number of bytes, or of watchers, that several owners share. They count what they take, and ask
 * before. Any thread.
 */
public final class Budget {
    /** A tenant has at most one part in so many of what the member has for all. */
    public static final int SHARES = 4;

    private final LongSupplier limit;
    private final @Nullable Budget whole;
    private final AtomicLong used = new AtomicLong();

    public Budget(LongSupplier limit) {
        this(limit, null);
    }

    private Budget(LongSupplier limit, @Nullable Budget whole) {
        this.limit = limit;
        this.whole = whole;
    }

    /** The part of a tenant: one of so many shares, and no more than a limit of its own. */
    public Budget part(int shares, LongSupplier ownLimit) {
        return new Budget(() -> Math.min(limit.getAsLong() / shares, ownLimit.getAsLong()), this);
    }

    public long limit() {
        return limit.getAsLong();
    }

    public long used() {
        return used.get();
    }

    /** Negative beyond the limit. */
    public long free() {
        long free = limit.getAsLong() - used.get();
        return whole == null ? free : Math.min(free, whole.free());
    }

    /** For an owner that counts everything anew. */
    public void set(long amount) {
        long before = used.getAndSet(amount);
        if (whole != null) {
            whole.add(amount - before);
        }
    }

    public void add(long amount) {
        used.addAndGet(amount);
        if (whole != null) {
            whole.add(amount);
        }
    }
}
