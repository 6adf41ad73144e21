package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.option.RaftOptions;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds the bytes that are on their way to one follower. The library only counts requests, so this
 * takes the place of its replicator's options, and lowers that number while the window is full. A
 * replicator with nothing on its way sends in any case, so an entry of any size gets through.
 */
public final class SendWindow extends RaftOptions {
    /** The collector gives whole regions to an array of half a region or more; see jvm.options. */
    private static final int REGION_BYTES = 2 << 20;

    private static final Field OPTIONS = field("raftOptions");
    private static final Field EARLY_RESPONSES = field("pendingResponses");

    private final Collection<?> earlyResponses;
    private final LongSupplier bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    private SendWindow(RaftOptions usual, Collection<?> earlyResponses, LongSupplier bytesMax) {
        this.earlyResponses = earlyResponses;
        this.bytesMax = bytesMax;
        // A replicator reads no other option.
        setMaxBodySize(usual.getMaxBodySize());
        setMaxEntriesSize(usual.getMaxEntriesSize());
        setMaxReplicatorInflightMsgs(usual.getMaxReplicatorInflightMsgs());
    }

    /** The window of a replicator, which gets one at the first call. Under its lock. */
    static SendWindow of(Replicator replicator, LongSupplier bytesMax) {
        try {
            var options = (RaftOptions) OPTIONS.get(replicator);
            if (options instanceof SendWindow known) {
                return known;
            }
            var window =
                    new SendWindow(
                            options, (Collection<?>) EARLY_RESPONSES.get(replicator), bytesMax);
            OPTIONS.set(replicator, window);
            return window;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** What a body of this size takes on the heap. */
    public static long heapBytes(int bodyBytes) {
        return bodyBytes < REGION_BYTES / 2
                ? bodyBytes
                : (bodyBytes / REGION_BYTES + 1L) * REGION_BYTES;
    }

    /** Any thread. */
    void add(long moreBytes) {
        bytes.addAndGet(moreBytes);
    }

    /**
     * The replicator sends nothing while more requests than this are open, and starts over if more
     * responses than this wait for an earlier one. So their number stops it without harm. Under its
     * lock.
     */
    @Override
    public int getMaxReplicatorInflightMsgs() {
        return bytes.get() < bytesMax.getAsLong()
                ? super.getMaxReplicatorInflightMsgs()
                : earlyResponses.size();
    }

    private static Field field(String name) {
        try {
            Field field = Replicator.class.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("the replicator of the Raft library has no " + name, e);
        }
    }
}
