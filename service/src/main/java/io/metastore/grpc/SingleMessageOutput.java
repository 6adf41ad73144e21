package io.metastore.grpc;

import com.google.protobuf.Message;
import io.grpc.stub.StreamObserver;
import io.metastore.api.EtcdError;
import io.metastore.log.LimitWarning;
import io.metastore.message.ResponsePart;
import io.metastore.message.ResponseParts;
import io.metastore.node.kv.Listing;
import io.metastore.node.kv.ListingTail;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends a listing as the one message of a unary call. Event loop. */
final class SingleMessageOutput<T extends Message> implements ListingCall.Output<T> {
    /** The largest message of protobuf, and so of etcd. */
    private static final long MESSAGE_BYTES_MAX = Integer.MAX_VALUE;

    private final StreamObserver<T> observer;
    private @Nullable ResponseParts parts;

    SingleMessageOutput(StreamObserver<T> observer) {
        this.observer = observer;
    }

    @Override
    public void begin(Listing<T> listing) {
        ListingTail tail = listing.tail();
        if (tail == null) {
            observer.onNext(listing.head());
            return;
        }
        parts = new ResponseParts();
        ResponsePart.Head head = parts.head(listing.head(), tail.gapBytes());
        if (head.responseBytes() > MESSAGE_BYTES_MAX) {
            LimitWarning.RESPONSE_SIZE.reached();
            throw EtcdError.ANSWER_TOO_LARGE.exception();
        }
        send(observer, head);
    }

    @Override
    public void add(ListingTail.Piece piece) {
        send(observer, Objects.requireNonNull(parts).keys(piece));
    }

    // gRPC's API has no parts of messages. It passes any object on, and our calls expect these.
    @SuppressWarnings("unchecked")
    static void send(StreamObserver<?> observer, ResponsePart part) {
        ((StreamObserver<Object>) observer).onNext(part);
    }
}
