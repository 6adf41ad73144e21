package io.metastore.node.kv;

import io.metastore.api.EtcdError;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.node.limits.MessageMemory;
import java.util.function.LongUnaryOperator;

/**
 * The part of {@link MessageMemory} that one response takes while it is built and sent. It grows
 * with the response. Used by one thread after another; any thread may close it.
 */
final class ResponseRoom implements AnswerRoom, AutoCloseable {
    /** While it is sent, a response is in memory more than once: as objects and as bytes. */
    static final int COPIES = 3;

    /** Responses up to this size are not counted. */
    static final long FREE_BYTES = MessageMemory.FREE_BYTES;

    private final MessageMemory memory;
    private final MessageMemory.Reservation held;
    private final EtcdError noRoom;
    private final LongUnaryOperator usedMaxBySize;
    private long taken;

    private ResponseRoom(
            MessageMemory memory,
            MessageMemory.Reservation held,
            EtcdError noRoom,
            LongUnaryOperator usedMaxBySize) {
        this.memory = memory;
        this.held = held;
        this.noRoom = noRoom;
        this.usedMaxBySize = usedMaxBySize;
    }

    /**
     * For a response that can be built again later; TOO_MANY_REQUESTS means that there is no memory
     * now.
     *
     * @param held memory that has been reserved for it already
     */
    static ResponseRoom of(MessageMemory memory, MessageMemory.Reservation held) {
        return new ResponseRoom(memory, held, EtcdError.TOO_MANY_REQUESTS, memory::usedMaxWith);
    }

    /**
     * For the response to a command that is carried out in any case. It may exceed the limit a
     * little, because it is too late to wait. It takes over the reservation.
     */
    ResponseRoom forCommand() {
        long max = memory.bytesMax() + memory.bytesMax() / 4;
        return new ResponseRoom(memory, held, EtcdError.ANSWER_TOO_LARGE, size -> max);
    }

    @Override
    public synchronized void take(long bytes) {
        taken += bytes * COPIES;
        if (taken > memory.bytesMax()) {
            throw EtcdError.ANSWER_TOO_LARGE.exception();
        }
        long has = held.bytes();
        long missing = taken - has - FREE_BYTES;
        if (missing <= 0) {
            return;
        }
        // Grows in larger and larger steps, so that a large response does not reserve each part.
        long step = Math.max(missing, Math.min(has, memory.bytesMax() - has));
        long usedMax = usedMaxBySize.applyAsLong(taken);
        if (!held.tryGrow(step, usedMax) && !held.tryGrow(missing, usedMax)) {
            throw noRoom.exception();
        }
    }

    /** Gives back what was reserved beyond the finished response. */
    void trim() {
        held.resize(Math.min(held.bytes(), takenBytes()));
    }

    /** What the response has taken so far. */
    synchronized long takenBytes() {
        return taken;
    }

    /** Gives everything back. */
    @Override
    public void close() {
        held.close();
    }
}
