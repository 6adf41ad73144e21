package io.metastore.message;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.node.kv.ListingTail;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Cuts the encoding of one response into {@link ResponsePart}s. Together they have the same bytes
 * as the whole message would. The head of a range is cut at the gap for its missing keys:
 *
 * <pre>
 * header, first keys | gap | more, count
 * </pre>
 *
 * A txn has such a gap in each range, and the lengths of the fields around it include the gap. Used
 * by one thread.
 */
public final class ResponseParts {
    /** What is left of the head: the bytes before the first gap, and those behind each. */
    private final Queue<Encoded> segments = new ArrayDeque<>();

    private final List<Encoded> openSegment = new ArrayList<>();

    /** The first part; see {@link ResponsePart.Head} for the arguments. */
    public ResponsePart.Head head(Message message, List<Long> gapBytes) {
        if (message instanceof TxnResponse txn) {
            addTxn(txn, gapBytes);
        } else {
            addRange((RangeResponse) message, gapBytes.get(0));
        }
        endSegment();
        long bytes =
                segments.stream().mapToLong(Encoded::size).sum()
                        + gapBytes.stream().mapToLong(Long::longValue).sum();
        return new ResponsePart.Head(message, gapBytes, bytes, segments.remove());
    }

    /** The part for the next keys. */
    public ResponsePart.Keys keys(ListingTail.Piece piece) {
        Encoded keys = Encoded.of(piece.keys());
        return new ResponsePart.Keys(
                piece, piece.endsRange() ? Encoded.join(List.of(keys, segments.remove())) : keys);
    }

    private void addTxn(TxnResponse txn, List<Long> gapBytes) {
        openSegment.add(Encoded.of(txn.toBuilder().clearResponses().build()));
        for (int i = 0; i < txn.getResponsesCount(); i++) {
            RangeResponse range = txn.getResponses(i).getResponseRange();
            long rangeBytes = range.getSerializedSize() + gapBytes.get(i);
            Encoded start = Encoded.fieldStart(ResponseOp.RESPONSE_RANGE_FIELD_NUMBER, rangeBytes);
            openSegment.add(
                    Encoded.fieldStart(
                            TxnResponse.RESPONSES_FIELD_NUMBER, start.size() + rangeBytes));
            openSegment.add(start);
            addRange(range, gapBytes.get(i));
        }
    }

    private void addRange(RangeResponse range, long gapBytes) {
        openSegment.add(Encoded.of(range.toBuilder().clearMore().clearCount().build()));
        if (gapBytes > 0) {
            endSegment();
        }
        openSegment.add(Encoded.of(range.toBuilder().clearHeader().clearKvs().build()));
    }

    private void endSegment() {
        segments.add(Encoded.join(openSegment));
        openSegment.clear();
    }
}
