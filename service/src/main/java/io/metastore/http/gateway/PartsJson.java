package io.metastore.http.gateway;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.message.ResponsePart;
import io.metastore.node.kv.ListingTail;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts the parts of one large response, in their order, to texts that together are its JSON.
 * The head is printed with a mark in each gap, and cut there. Used by one thread at a time.
 */
final class PartsJson {
    /**
     * No key has this version, and keys and values are in base64, so its text occurs nowhere else.
     */
    private static final KeyValue MARK = KeyValue.newBuilder().setVersion(-1).build();

    private static final Pattern MARK_TEXT =
            Pattern.compile(MessageJson.print(MARK), Pattern.LITERAL);

    /** What is left of the head: the text before the first gap, and that behind each. */
    private final Queue<String> segments = new ArrayDeque<>();

    Buffer print(ResponsePart part) {
        if (part instanceof ResponsePart.Head head) {
            segments.addAll(List.of(MARK_TEXT.split(MessageJson.print(marked(head)), -1)));
            return Buffer.buffer(segments.remove());
        }
        ListingTail.Piece piece = ((ResponsePart.Keys) part).piece();
        String end = piece.endsRange() ? segments.remove() : ",";
        return Buffer.buffer(
                piece.keys().getKvsList().stream()
                        .map(MessageJson::print)
                        .collect(Collectors.joining(",", "", end)));
    }

    private static Message marked(ResponsePart.Head head) {
        if (head.message() instanceof RangeResponse range) {
            return range.toBuilder().addKvs(MARK).build();
        }
        TxnResponse.Builder txn = ((TxnResponse) head.message()).toBuilder();
        for (int i = 0; i < txn.getResponsesCount(); i++) {
            if (head.gapBytes().get(i) > 0) {
                txn.getResponsesBuilder(i).getResponseRangeBuilder().addKvs(MARK);
            }
        }
        return txn.build();
    }
}
