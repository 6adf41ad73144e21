package io.metastore.grpc;

import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.RangeStreamResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.node.kv.Listing;
import io.metastore.node.kv.ListingTail;
import java.util.List;

/**
 * Sends a listing as the messages of a RangeStream. As in etcd, the first has ten keys, the number
 * doubles while messages are small, and only the last has the header, {@code more} and {@code
 * count}. Event loop.
 */
final class RangeStreamOutput implements ListingCall.Output<RangeResponse> {
    private static final int FIRST_KEYS = 10;

    /** A message with several keys stays far below the 4 MiB that clients accept by default. */
    private static final int MESSAGE_BYTES_MAX = 1 << 20;

    private final StreamObserver<RangeStreamResponse> observer;
    private RangeResponse totals = RangeResponse.getDefaultInstance();
    private long keysMax;

    RangeStreamOutput(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
        this.observer = observer;
        // In etcd, a negative limit asks for as few messages as possible.
        keysMax = request.getLimit() < 0 ? Long.MAX_VALUE : FIRST_KEYS;
    }

    @Override
    public void begin(Listing<RangeResponse> listing) {
        totals = listing.head().toBuilder().clearKvs().build();
        send(listing.head().getKvsList(), listing.tail() == null);
    }

    @Override
    public void add(ListingTail.Piece piece) {
        send(piece.keys().getKvsList(), piece.endsRange());
    }

    private void send(List<KeyValue> keys, boolean last) {
        RangeResponse.Builder message = RangeResponse.newBuilder();
        long bytes = 0;
        for (KeyValue key : keys) {
            boolean hasAllKeys = message.getKvsCount() == keysMax;
            if (hasAllKeys || (bytes > 0 && bytes + key.getSerializedSize() > MESSAGE_BYTES_MAX)) {
                send(message);
                message.clear();
                bytes = 0;
                keysMax *= hasAllKeys ? 2 : 1;
            }
            message.addKvs(key);
            bytes += key.getSerializedSize();
        }
        send(last ? message.mergeFrom(totals) : message);
    }

    private void send(RangeResponse.Builder message) {
        observer.onNext(RangeStreamResponse.newBuilder().setRangeResponse(message).build());
    }
}
