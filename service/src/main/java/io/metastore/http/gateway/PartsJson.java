package io.metastore.http.gateway;

import com.google.common.base.Splitter;
import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.message.GapMarks;
import io.metastore.message.ResponsePart;
import io.metastore.node.kv.ListingTail;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Collectors;

/**
 * Converts the parts of one large response, in their order, to texts that together are its JSON.
 * The head is printed with a mark in each gap, and cut there. Used by one thread at a time.
 */
final class PartsJson {
    private static final Event EVENT_MARK = Event.newBuilder().setKv(GapMarks.MARK).build();

    /** What is left of the head: the text before the first gap, and that behind each. */
    private final Queue<String> segments = new ArrayDeque<>();

    Buffer print(ResponsePart part) {
        if (part instanceof ResponsePart.Head head) {
            Message mark = head.message() instanceof WatchResponse ? EVENT_MARK : GapMarks.MARK;
            // Keys and values are in base64, so the text of the mark occurs nowhere else.
            segments.addAll(
                    Splitter.on(MessageJson.print(mark))
                            .splitToList(MessageJson.print(marked(head))));
            return Buffer.buffer(segments.remove());
        }
        if (part instanceof ResponsePart.Events events) {
            return print(events.events().getEventsList(), events.last());
        }
        ListingTail.Piece piece = ((ResponsePart.Keys) part).piece();
        return print(piece.keys().getKvsList(), piece.endsRange());
    }

    private Buffer print(List<? extends Message> items, boolean endsGap) {
        String end = endsGap ? segments.remove() : ",";
        return Buffer.buffer(
                items.stream().map(MessageJson::print).collect(Collectors.joining(",", "", end)));
    }

    private static Message marked(ResponsePart.Head head) {
        if (head.message() instanceof RangeResponse range) {
            return range.toBuilder().addKvs(GapMarks.MARK).build();
        }
        if (head.message() instanceof WatchResponse watch) {
            return watch.toBuilder().addEvents(EVENT_MARK).build();
        }
        return GapMarks.marked((TxnResponse) head.message(), head.gapBytes());
    }
}
