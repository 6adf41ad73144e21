package io.metastore.node.limits;

import com.google.protobuf.MessageLite;
import io.metastore.api.EtcdError;
import io.metastore.log.LimitWarning;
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
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory that the requests and responses of all clients take in this member: requests
 * that are being received, responses that are being built, and responses that clients have not read
 * yet. A response that does not fit waits for its turn. Any thread.
 *
 * <p>Invariant: the memory in use is the sum of the open {@link Reservation}s.
 *
 * <p>A tenant has a {@link #part}. What it takes counts there and in the whole, and it waits for
 * its own share before it waits with the others.
 */
public final class MessageMemory {
    /** A connection whose messages take memory. Any thread. */
    public interface Holder {
        /** To make progress, a holder transfers at least one part in so many of what it holds. */
        int PROGRESS_FRACTION = 16;

        long heldBytes();

        /** When it last made progress, by {@link System#nanoTime()}. */
        long progressNanos();

        /** Brings {@link #progressNanos} up to date, and then runs a task on any thread. */
        default void probe(Runnable then) {
            then.run();
        }

        /** Closes the connection, which releases its memory. */
        void drop();
    }

    /** The memory of one owner, who has to close it. Any thread. */
    public final class Reservation implements AutoCloseable {
        private long bytes;
        private boolean closed;

        /** The same in the whole, if this is in a part. */
        private volatile @Nullable Reservation outer;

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
            long more = set(newBytes);
            Reservation inWhole = outer;
            if (inWhole != null) {
                inWhole.resize(newBytes);
            }
            if (more < 0 && queued) {
                admitWaiting();
            }
        }

        /** Holds more if no more than {@code usedMax} is in use afterwards. */
        public synchronized boolean tryGrow(long moreBytes, long usedMax) {
            if (closed) {
                return true;
            }
            Reservation inWhole = outer;
            // A response to a command cannot wait, so only the whole bounds it.
            if (!tryUse(
                    moreBytes,
                    inWhole == null || usedMax > bytesMax ? usedMax : usedMaxFor(bytes))) {
                return false;
            }
            if (inWhole != null && !inWhole.tryGrow(moreBytes, usedMax)) {
                used.addAndGet(-moreBytes);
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
            Reservation inWhole = outer;
            if (inWhole != null) {
                inWhole.close();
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

    /** Responses up to this size never wait. */
    public static final long FREE_BYTES = 16 << 10;

    /** More than any heap, and so little that the sum of all reservations cannot overflow. */
    private static final long RESERVATION_BYTES_MAX = 1L << 42;

    /** So many responses wait for as long as their queue moves. Their clients may have left. */
    private static final int PATIENT_MAX = 16_384;

    private record Still(Holder holder, long bytes) {}

    private record Waiting(long bytes, long deadlineNanos, CompletableFuture<Reservation> room) {}

    private final long bytesMax;
    private final long shareBytes;
    private final @Nullable MessageMemory whole;
    private final long waitNanosMax;
    private final long stallNanosMax;
    private final LongSupplier nanoTime;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong requestBytes = new AtomicLong();
    private final Set<MessageMemory> waitingParts = ConcurrentHashMap.newKeySet();
    private final LongAdder refusals = new LongAdder();
    private final LongAdder dropped = new LongAdder();

    private final Set<Holder> holders = ConcurrentHashMap.newKeySet();

    /** Guarded by itself. */
    private final Deque<Waiting> queue = new ArrayDeque<>();

    /** When the queue last admitted a response. Guarded by the queue. */
    private long movedNanos;

    /** When the queue last waited for a large reader. Guarded by the queue. */
    private long behindReaderNanos;

    /** Whether the queue has entries, so that its lock is only taken when needed. */
    private volatile boolean queued;

    private volatile long lentBytes;

    /**
     * @param bytesMax memory for all messages together
     * @param waitMillisMax how long a response waits in a queue that does not move, before it is
     *     rejected
     * @param stallMillisMax how long a client may make no progress while others wait for its memory
     */
    public MessageMemory(
            long bytesMax, long waitMillisMax, long stallMillisMax, LongSupplier nanoTime) {
        this.bytesMax = bytesMax;
        this.waitNanosMax = waitMillisMax * 1_000_000;
        this.stallNanosMax = stallMillisMax * 1_000_000;
        this.nanoTime = nanoTime;
        shareBytes = bytesMax;
        whole = null;
    }

    private MessageMemory(MessageMemory whole, int shares) {
        this.whole = whole;
        bytesMax = whole.bytesMax;
        shareBytes = bytesMax / shares;
        waitNanosMax = whole.waitNanosMax;
        stallNanosMax = whole.stallNanosMax;
        nanoTime = whole.nanoTime;
    }

    /** One of so many shares. A single response may be larger, while the part holds little else. */
    public MessageMemory part(int shares) {
        return new MessageMemory(this, shares);
    }

    private long usedMaxFor(long ownBytes) {
        return used.get() - ownBytes <= shareBytes / 4 ? bytesMax : shareBytes;
    }

    /**
     * How much may be in use together with a response of this size. Ordinary ones leave a quarter
     * to the requests, which would otherwise be rejected while many lists run.
     */
    public long usedMaxWith(long responseBytes) {
        return responseBytes <= bytesMax / 4 ? (bytesMax - lentBytes) / 4 * 3 : bytesMax;
    }

    /**
     * Makes ordinary responses wait earlier, by at most half of the memory. Requests and the
     * largest responses keep their limits, because they would fail instead.
     */
    void lend(long bytes) {
        lentBytes = Math.max(0, Math.min(bytesMax / 2, bytes));
    }

    long lentBytes() {
        return lentBytes;
    }

    /** Whether ordinary responses have to wait. */
    public boolean isCrowded() {
        return queued
                || used.get() > Math.min(shareBytes, usedMaxWith(0))
                || (whole != null && whole.isCrowded());
    }

    /** Notes how much of what is in use belongs to requests. */
    public void countRequests(long moreBytes) {
        if (whole != null) {
            requestBytes.addAndGet(moreBytes);
        }
    }

    /** Whether so much is free now. It does not wait behind others. */
    public boolean hasRoom(long bytes) {
        return used.get() + bytes <= usedMaxFor(0) - lentBytes
                && (whole == null || whole.hasRoom(bytes));
    }

    /** Whether large requests must be rejected. A tenant's own responses leave room for some. */
    public boolean isFull() {
        return whole == null
                ? used.get() >= bytesMax
                : whole.isFull()
                        || (used.get() >= shareBytes && requestBytes.get() >= shareBytes / 4);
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

    /** The share of a part, or else all. */
    public long shareBytes() {
        return shareBytes;
    }

    public long usedBytes() {
        return used.get();
    }

    /** Whether more than half of the memory is in use, or responses wait for it. */
    public boolean isShort() {
        return queued || used.get() > shareBytes / 2 || (whole != null && whole.isShort());
    }

    /** How much can be taken before half of the memory is in use. */
    public long spareBytes() {
        long own = Math.max(0, (shareBytes - lentBytes) / 2 - used.get());
        return whole == null ? own : Math.min(own, whole.spareBytes());
    }

    int connections() {
        return holders.size();
    }

    /** Whether a connection has made no progress for longer than it may while others wait. */
    public boolean hasStalled(Holder holder) {
        return nanoTime.getAsLong() - holder.progressNanos() > stallNanosMax;
    }

    /** Whether no more than a quarter would be in use with so much more. */
    public boolean canSpare(long bytes) {
        return !isShort() && used.get() + bytes <= shareBytes / 4;
    }

    public void add(Holder holder) {
        holders.add(holder);
        if (whole != null) {
            whole.add(holder);
        }
    }

    public void remove(Holder holder) {
        holders.remove(holder);
        if (whole != null) {
            whole.remove(holder);
        }
    }

    /** An empty reservation. */
    public Reservation open() {
        var reservation = new Reservation(0);
        reservation.outer = whole == null ? null : whole.open();
        return reservation;
    }

    private boolean tryUse(long bytes, long usedMax) {
        long before = used.getAndUpdate(now -> now + bytes <= usedMax ? now + bytes : now);
        return before + bytes <= usedMax;
    }

    /** Counts a message that was rejected for lack of memory. */
    public void refused() {
        refusals.increment();
        if (whole != null) {
            whole.refused();
        }
    }

    /**
     * Reserves memory as soon as there is enough, in the order of the calls.
     *
     * @return completes on any thread; fails with TOO_MANY_REQUESTS if the queue stands still
     */
    public CompletionStage<Reservation> await(long bytes) {
        MessageMemory all = whole;
        return all == null ? enqueue(bytes) : enqueue(bytes).thenCompose(own -> inWhole(all, own));
    }

    /**
     * Runs a read whose size only its response tells. If there is no room for that, it is dropped,
     * and read again when there is.
     *
     * @param read begins and completes on the executor
     */
    public <T extends MessageLite> CompletionStage<T> whenRoom(
            Supplier<CompletionStage<T>> read, Executor executor) {
        return read.get()
                .thenCompose(
                        response -> {
                            long bytes = response.getSerializedSize();
                            if (bytes <= FREE_BYTES || hasRoom(bytes)) {
                                return CompletableFuture.completedFuture(response);
                            }
                            return await(bytes)
                                    .whenCompleteAsync((held, failure) -> {}, executor)
                                    .thenCompose(
                                            held ->
                                                    read.get()
                                                            .whenComplete(
                                                                    (again, failure) ->
                                                                            held.close()));
                        });
    }

    private static CompletionStage<Reservation> inWhole(MessageMemory all, Reservation own) {
        return all.await(own.bytes())
                .whenComplete(
                        (outer, failure) -> {
                            own.outer = outer;
                            if (failure != null) {
                                own.close();
                            }
                        })
                .thenApply(outer -> own);
    }

    private CompletionStage<Reservation> enqueue(long bytes) {
        Waiting waiting =
                new Waiting(
                        Math.min(bytes, bytesMax),
                        nanoTime.getAsLong() + waitNanosMax,
                        new CompletableFuture<>());
        synchronized (queue) {
            if (queue.isEmpty()) {
                movedNanos = nanoTime.getAsLong();
                behindReaderNanos = movedNanos;
            }
            queue.addLast(waiting);
            queued = true;
        }
        admitWaiting();
        if (whole != null && queued) {
            whole.waitingParts.add(this);
        }
        return waiting.room();
    }

    /**
     * Closes connections that hold needed memory without making progress, and rejects responses
     * that have waited too long. To be called several times a second.
     */
    public void tick() {
        if (queued || used.get() > usedMaxWith(0)) {
            dropStandstill();
        }
        refuseLate();
        admitWaiting();
        for (MessageMemory part : List.copyOf(waitingParts)) {
            waitingParts.remove(part);
            part.tick();
            if (part.queued) {
                waitingParts.add(part);
            }
        }
    }

    /** Closes those with the most memory first, until half of the memory is free. */
    private void dropStandstill() {
        // Copied, since the numbers change while they are sorted.
        List<Still> still =
                holders.stream()
                        .filter(this::hasStalled)
                        .map(holder -> new Still(holder, holder.heldBytes()))
                        .filter(holder -> holder.bytes() > 0)
                        .sorted(Comparator.comparingLong(Still::bytes).reversed())
                        .toList();
        long left = used.get();
        for (Still next : still) {
            if (left <= (whole == null ? (bytesMax - lentBytes) / 2 : shareBytes / 4)) {
                return;
            }
            left -= next.bytes();
            next.holder().probe(() -> dropIfStalled(next.holder()));
        }
    }

    private void dropIfStalled(Holder holder) {
        if (hasStalled(holder) && holder.heldBytes() > 0 && holders.remove(holder)) {
            (whole == null ? this : whole).dropped.increment();
            LimitWarning.STALLED_CLIENT.reached();
            holder.drop();
        }
    }

    /** The share of a part may be taken by responses that wait in the whole. */
    private boolean waitsForLargeReader() {
        return queued
                && (holders.stream().anyMatch(this::isLargeReader)
                        || (whole != null && whole.waitsForLargeReader()));
    }

    private boolean isLargeReader(Holder holder) {
        return holder.heldBytes() > shareBytes / 8
                && nanoTime.getAsLong() - holder.progressNanos() < waitNanosMax;
    }

    /**
     * A connection that reads many responses side by side frees nothing until it has nearly all of
     * them. So the queue waits behind it, for as long as that takes at the least permitted rate.
     */
    private boolean isStuck(long now) {
        long stillNanos = now - movedNanos;
        return Math.min(stillNanos, now - behindReaderNanos) >= waitNanosMax
                || (stillNanos - waitNanosMax) / Holder.PROGRESS_FRACTION >= stallNanosMax;
    }

    private void refuseLate() {
        boolean behindReader = waitsForLargeReader();
        List<Waiting> late = new ArrayList<>();
        synchronized (queue) {
            long now = nanoTime.getAsLong();
            if (behindReader) {
                behindReaderNanos = now;
            }
            boolean stuck = isStuck(now);
            while (!queue.isEmpty()
                    && (stuck || queue.size() > PATIENT_MAX)
                    && queue.peekFirst().deadlineNanos() - now <= 0) {
                late.add(queue.removeFirst());
            }
            queued = !queue.isEmpty();
        }
        for (Waiting waiting : late) {
            refused();
            LimitWarning.RESPONSE_MEMORY.reached();
            waiting.room().completeExceptionally(EtcdError.TOO_MANY_REQUESTS.exception());
        }
    }

    private void admitWaiting() {
        List<Waiting> admitted = new ArrayList<>();
        synchronized (queue) {
            while (!queue.isEmpty() && tryAdmit(queue.peekFirst().bytes())) {
                admitted.add(queue.removeFirst());
                movedNanos = nanoTime.getAsLong();
            }
            queued = !queue.isEmpty();
        }
        admitted.forEach(waiting -> waiting.room().complete(new Reservation(waiting.bytes())));
    }

    private boolean tryAdmit(long bytes) {
        return tryUse(bytes, Math.min(usedMaxFor(0), usedMaxWith(bytes)));
    }
}
