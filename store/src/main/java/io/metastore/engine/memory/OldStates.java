package io.metastore.engine.memory;

import io.metastore.engine.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The earlier states that slow snapshots keep. When they and the newest state take too much memory,
 * it ends the oldest snapshot, which holds most. It cannot know which of the removed rows they
 * have, so it counts too much rather than too little. Any thread.
 */
final class OldStates {
    /** They and the newest state may take so much of the heap, or as much outside of it. */
    private static final double SHARE = 0.55;

    /** They may take this much whatever the limit is, so that a busy member can be backed up. */
    private static final double SHARE_MIN = 0.1;

    private record Old(long slabsBegun, long sizeBytes, long removedBytes, Runnable end) {}

    private record GivenUp(long since, long bytes) {}

    private final long heapBytes;

    /** The oldest first, each with the slabs that no later one has. */
    private final Map<Object, Old> open = new LinkedHashMap<>();

    private final Map<Object, Long> slabBytes = new HashMap<>();
    private volatile boolean any;
    private volatile long limitBytes = Long.MAX_VALUE;

    /** The slabs and deltas that the open batch has given up. Confined to the writer. */
    private final List<GivenUp> givenUp = new ArrayList<>();

    OldStates(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    void limitTo(long bytes) {
        limitBytes = bytes;
    }

    /** Returns a snapshot of the newest state. */
    synchronized Snapshot open(Supplier<State> newest, Runnable end) {
        var key = new Object();
        any = true;
        State state = newest.get();
        open.put(
                key,
                new Old(state.slabs().begun(), state.storedBytes(), state.removedBytes(), end));
        return new MemorySnapshot(state, () -> close(key));
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized void close(Object key) {
        Long its = slabBytes.remove(key);
        Object earlier = null;
        for (Object other : open.keySet()) {
            if (other == key) {
                break;
            }
            earlier = other;
        }
        if (open.remove(key) != null && its != null && earlier != null) {
            slabBytes.merge(earlier, its, Long::sum);
        }
        any = !open.isEmpty();
    }

    /** Is charged with the commit, because a snapshot that opens before that still has the slab. */
    void givenUp(long since, int bytes) {
        givenUp.add(new GivenUp(since, bytes));
    }

    /** Charges it to the newest state that may have it. That passes it on when it is closed. */
    private void charge(GivenUp memory) {
        if (any) {
            synchronized (this) {
                open.entrySet().stream()
                        .filter(one -> one.getValue().slabsBegun() >= memory.since())
                        .reduce((older, newer) -> newer)
                        .ifPresent(one -> slabBytes.merge(one.getKey(), memory.bytes(), Long::sum));
            }
        }
    }

    /** A row that an old state has and the next one lacks was removed between the two. */
    synchronized long bytes(State newest) {
        long bytes = slabBytes.values().stream().mapToLong(Long::longValue).sum();
        Old before = null;
        for (Old old : open.values()) {
            bytes += rowBytes(before, old.removedBytes());
            before = old;
        }
        return bytes + rowBytes(before, newest.removedBytes());
    }

    private static long rowBytes(@Nullable Old old, long removedBytes) {
        return old == null ? 0 : Math.min(old.sizeBytes(), removedBytes - old.removedBytes());
    }

    /** Charges what the batch that is being committed has given up. */
    void chargeCommit() {
        givenUp.forEach(this::charge);
        givenUp.clear();
    }

    /** Ends snapshots until the rest fits beside a new state. */
    void fitBeside(State newest) {
        chargeCommit();
        if (any) {
            long own = Math.max(newest.storedBytes(), newest.slabs().bytes());
            long roomBytes = Math.min((long) (heapBytes * SHARE) - own, limitBytes);
            endWhile(() -> bytes(newest) > Math.max(roomBytes, (long) (heapBytes * SHARE_MIN)));
        }
    }

    /** Another whole state replaces the newest one. */
    void endAll() {
        endWhile(() -> true);
    }

    private synchronized void endWhile(BooleanSupplier tooMuch) {
        while (!open.isEmpty() && tooMuch.getAsBoolean()) {
            var oldest = open.entrySet().iterator().next();
            oldest.getValue().end().run();
            close(oldest.getKey());
        }
    }
}
