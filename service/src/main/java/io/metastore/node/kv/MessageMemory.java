package io.metastore.node.kv;

import io.metastore.api.EtcdError;
import io.metastore.metrics.Meters;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Limits the memory that the requests and responses of all clients take in this member: requests
 * that are being received, responses that are being built, and responses that clients have not read
 * yet. What does not fit waits for a moment and is then rejected. Any thread.
 *
 * <p>Invariant: the memory in use is the sum of the open {@link Reservation}s.
 */
public final class MessageMemory {
    /** A connection whose messages take memory. Any thread. */
    public interface Holder {
        long heldBytes();

        /** When it last made progress, by {@link System#nanoTime()}. */
        long progressNanos();

        /** Closes the connection, which releases its memory. */
        void drop();
    }

    /** The memory of one owner, who has to close it. Any thread. */
    public final class Reservation implements AutoCloseable {
        private long bytes;
        private boolean closed;

        private Reservation(long bytes) {
            this.bytes = bytes;
        }

        public synchronized long bytes() {
            return bytes;
        }

        /**
         * Sets what it holds, also beyond the limit, because the message takes that memory already.
         * Once closed, it holds nothing.
         */
        public void resize(long newBytes) {
            if (newBytes < 0 || newBytes > RESERVATION_BYTES_MAX) {
                throw new IllegalArgumentException("a reservation of " + newBytes + " bytes");
            }
            if (set(newBytes) < 0 && queued) {
                admitWaiting();
            }
        }

        /** Holds more if no more than {@code usedMax} is in use afterwards. */
        synchronized boolean tryGrow(long moreBytes, long usedMax) {
            if (closed) {
                return true;
            }
            if (!tryUse(moreBytes, usedMax)) {
                return false;
            }
            bytes += moreBytes;
            return true;
        }

        /** Releases its memory. May be called more than once. */
        @Override
        public void close() {
            synchronized (this) {
                closed = true;
            }
            resize(0);
        }

        /** Returns by how much it has grown. */
        private synchronized long set(long newBytes) {
            long more = (closed ? 0 : newBytes) - bytes;
            bytes += more;
            if (more != 0 && used.addAndGet(more) < bytes) {
                throw new IllegalStateException(
                        used + " bytes are in use, but one reservation holds " + bytes);
            }
            return more;
        }
    }

    /** More than any heap, and so little that the sum of all reservations cannot overflow. */
    private static final long RESERVATION_BYTES_MAX = 1L << 42;

    private record Still(Holder holder, long bytes) {}

    private record Waiting(long bytes, long deadlineNanos, CompletableFuture<Reservation> room) {}

    private final long bytesMax;
    private final long waitNanosMax;
    private final long stallNanosMax;
    private final LongSupplier nanoTime;
    private final AtomicLong used = new AtomicLong();
    private final LongAdder refusals = new LongAdder();
    private final LongAdder dropped = new LongAdder();

    private final Set<Holder> holders = ConcurrentHashMap.newKeySet();

    /** Guarded by itself. */
    private final Deque<Waiting> queue = new ArrayDeque<>();

    /** Whether the queue has entries, so that its lock is only taken when needed. */
    private volatile boolean queued;

    /**
     * @param bytesMax memory for all messages together
     * @param waitMillisMax how long a response waits for memory before it is rejected
     * @param stallMillisMax how long a client may make no progress while others wait for its memory
     */
    public MessageMemory(
            long bytesMax, long waitMillisMax, long stallMillisMax, LongSupplier nanoTime) {
        this.bytesMax = bytesMax;
        this.waitNanosMax = waitMillisMax * 1_000_000;
        this.stallNanosMax = stallMillisMax * 1_000_000;
        this.nanoTime = nanoTime;
    }

    public void measure(Meters meters) {
        meters.gauge(
                "metastore_message_memory_bytes",
                "Memory used by requests and responses in progress.",
                used::get);
        meters.gauge(
                "metastore_message_memory_limit_bytes",
                "Maximum memory for requests and responses in progress.",
                this::bytesMax);
        meters.counter(
                "metastore_message_memory_refusals_total",
                "Number of requests rejected because the memory for messages was full.",
                refusals::sum);
        meters.counter(
                "metastore_message_memory_dropped_connections_total",
                "Number of stalled connections closed to free memory for messages.",
                dropped::sum);
    }

    public long bytesMax() {
        return bytesMax;
    }

    public long usedBytes() {
        return used.get();
    }

    /** Messages rejected for lack of memory. */
    public long refusals() {
        return refusals.sum();
    }

    /** Whether more than half of the memory is in use, or responses wait for it. */
    boolean isShort() {
        return queued || used.get() > bytesMax / 2;
    }

    public void add(Holder holder) {
        holders.add(holder);
    }

    public void remove(Holder holder) {
        holders.remove(holder);
    }

    /** Connections closed because others waited for their memory. */
    public long dropped() {
        return dropped.sum();
    }

    /** An empty reservation. */
    public Reservation open() {
        return new Reservation(0);
    }

    private boolean tryUse(long bytes, long usedMax) {
        long before = used.getAndUpdate(now -> now + bytes <= usedMax ? now + bytes : now);
        return before + bytes <= usedMax;
    }

    /** Counts a message that was rejected for lack of memory. */
    public void refused() {
        refusals.increment();
    }

    /**
     * Reserves memory as soon as there is enough, in the order of the calls.
     *
     * @return completes on any thread; fails with TOO_MANY_REQUESTS after a while
     */
    CompletionStage<Reservation> await(long bytes) {
        Waiting waiting =
                new Waiting(
                        Math.min(bytes, bytesMax),
                        nanoTime.getAsLong() + waitNanosMax,
                        new CompletableFuture<>());
        synchronized (queue) {
            queue.addLast(waiting);
            queued = true;
        }
        admitWaiting();
        return waiting.room();
    }

    /**
     * Closes connections that hold needed memory without making progress, and rejects responses
     * that have waited too long. To be called several times a second.
     */
    public void tick() {
        if (queued || used.get() > bytesMax / 4 * 3) {
            dropStandstill();
        }
        refuseLate();
        admitWaiting();
    }

    /** Closes those with the most memory first, until half of the memory is free. */
    private void dropStandstill() {
        long latest = nanoTime.getAsLong() - stallNanosMax;
        // Copied, since the numbers change while they are sorted.
        List<Still> still =
                holders.stream()
                        .filter(holder -> holder.progressNanos() - latest < 0)
                        .map(holder -> new Still(holder, holder.heldBytes()))
                        .filter(holder -> holder.bytes() > 0)
                        .sorted(Comparator.comparingLong(Still::bytes).reversed())
                        .toList();
        long left = used.get();
        for (Still next : still) {
            if (left <= bytesMax / 2) {
                return;
            }
            left -= next.bytes();
            if (holders.remove(next.holder())) {
                dropped.increment();
                next.holder().drop();
            }
        }
    }

    private void refuseLate() {
        List<Waiting> late = new ArrayList<>();
        synchronized (queue) {
            long now = nanoTime.getAsLong();
            while (!queue.isEmpty() && queue.peekFirst().deadlineNanos() - now <= 0) {
                late.add(queue.removeFirst());
            }
            queued = !queue.isEmpty();
        }
        for (Waiting waiting : late) {
            refused();
            waiting.room().completeExceptionally(EtcdError.TOO_MANY_REQUESTS.exception());
        }
    }

    private void admitWaiting() {
        List<Waiting> admitted = new ArrayList<>();
        synchronized (queue) {
            while (!queue.isEmpty() && tryUse(queue.peekFirst().bytes(), bytesMax)) {
                admitted.add(queue.removeFirst());
            }
            queued = !queue.isEmpty();
        }
        admitted.forEach(waiting -> waiting.room().complete(new Reservation(waiting.bytes())));
    }
}
