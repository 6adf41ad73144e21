package io.metastore.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * A request on its way. It is encoded when it is written and not before, so that waiting requests
 * take no further memory.
 */
final class Call<A extends MessageLite> {
    private final RequestType<?, A> type;
    private final MessageLite request;
    private final long deadlineNanos;
    private final AnswerReceiver<? super A> receiver;

    /**
     * @param deadlineNanos moment of {@link System#nanoTime()} until which an answer is of use
     */
    Call(
            RequestType<?, A> type,
            MessageLite request,
            long deadlineNanos,
            AnswerReceiver<? super A> receiver) {
        this.type = type;
        this.request = request;
        this.deadlineNanos = deadlineNanos;
        this.receiver = receiver;
    }

    boolean isLate(long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }

    ByteBuf encode(ByteBufAllocator allocator, int id) {
        return Frame.encode(allocator, type.number(), id, request);
    }

    void answered(Frame frame) throws InvalidProtocolBufferException {
        receiver.answered(RequestType.read(type.answers(), frame.payload()));
    }

    void failed(RequestFailure failure) {
        receiver.failed(failure);
    }
}
