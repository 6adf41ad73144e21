package io.metastore.message;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.node.kv.ListingTail;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the encoding of one response into {@link ResponsePart}s. Together they have the same bytes
 * as the whole message would. The head of a range is cut at the gap for its missing keys:
 *
 * <pre>
 * header, first keys | gap | more, count
 * </pre>
 *
 * A txn has such a gap in each range, and the lengths of the fields around it include the gap. A
 * watch response ends with the gap for its events. Used by one thread.
 */
public final class ResponseParts {
    /** What is left of the head: the bytes before the first gap, and those behind each. */
    private final Queue<Encoded> segments = new ArrayDeque<>();

    /** Consecutive bytes of the response; without content, a gap. */
    private record Run(long bytes, @Nullable Encoded content) {
        Run(Encoded content) {
            this(content.size(), content);
        }
    }

    /** The first part; see {@link ResponsePart.Head} for the arguments. */
    public ResponsePart.Head head(Message message, List<Long> gapBytes) {
        List<Run> runs = runs(message, gapBytes.iterator());
        List<Encoded> segment = new ArrayList<>();
        for (Run run : runs) {
            if (run.content() != null) {
                segment.add(run.content());
            } else if (run.bytes() > 0) {
                segments.add(Encoded.join(segment));
                segment.clear();
            }
        }
        segments.add(Encoded.join(segment));
        return new ResponsePart.Head(message, gapBytes, bytes(runs), segments.remove());
    }

    /** The part for the next keys. */
    public ResponsePart.Keys keys(ListingTail.Piece piece) {
        Encoded keys = Encoded.of(piece.keys());
        return new ResponsePart.Keys(
                piece, piece.endsRange() ? Encoded.join(List.of(keys, segments.remove())) : keys);
    }

    private static List<Run> runs(Message message, Iterator<Long> gapBytes) {
        if (message instanceof TxnResponse txn) {
            return ofTxn(txn, gapBytes);
        }
        var gap = new Run(gapBytes.next(), null);
        if (message instanceof RangeResponse range) {
            return List.of(
                    new Run(Encoded.of(range.toBuilder().clearMore().clearCount().build())),
                    gap,
                    new Run(Encoded.of(range.toBuilder().clearHeader().clearKvs().build())));
        }
        return List.of(new Run(Encoded.of(message)), gap);
    }

    private static List<Run> ofTxn(TxnResponse txn, Iterator<Long> gapBytes) {
        List<Run> all = new ArrayList<>();
        all.add(new Run(Encoded.of(txn.toBuilder().clearResponses().build())));
        for (ResponseOp operation : txn.getResponsesList()) {
            List<Run> inner =
                    runs(
                            operation.hasResponseTxn()
                                    ? operation.getResponseTxn()
                                    : operation.getResponseRange(),
                            gapBytes);
            long bytes = bytes(inner);
            Encoded start = Encoded.fieldStart(operation.getResponseCase().getNumber(), bytes);
            all.add(
                    new Run(
                            Encoded.fieldStart(
                                    TxnResponse.RESPONSES_FIELD_NUMBER, start.size() + bytes)));
            all.add(new Run(start));
            all.addAll(inner);
        }
        return all;
    }

    private static long bytes(List<Run> runs) {
        return runs.stream().mapToLong(Run::bytes).sum();
    }
}
