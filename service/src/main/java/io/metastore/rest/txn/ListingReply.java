package io.metastore.rest.txn;

import com.google.common.base.Splitter;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.message.Drain;
import io.metastore.node.kv.ListingTail;
import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.exchange.Failed;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.EntryJson;
import io.metastore.rest.json.JsonText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a txn that has read more than may be in memory at once. It reads the next keys when
 * the client has taken those before. Event loop.
 */
final class ListingReply implements Reply {
    private final ListingTail tail;
    private final EntryJson entries;
    private final Queue<String> segments = new ArrayDeque<>();

    /** Null once it is being sent, so that a client that stops does not keep it in memory. */
    private @Nullable JsonReply head;

    /**
     * @param head has {@link TxnJson#GAP} wherever the tail has keys
     */
    ListingReply(JsonReply head, ListingTail tail, EntryJson entries) {
        this.head = head;
        this.tail = tail;
        this.entries = entries;
    }

    @Override
    public void send(Exchange exchange) {
        JsonReply first = Objects.requireNonNull(head);
        head = null;
        exchange.routing().addEndHandler(ended -> tail.close());
        write(
                exchange,
                exchange.work(first.sizeBytes(), () -> first.text(exchange).toString())
                        .thenApply(
                                text -> {
                                    first.begin(exchange).setChunked(true);
                                    Splitter.on(TxnJson.GAP).split(text).forEach(segments::add);
                                    return Buffer.buffer(segments.remove());
                                }));
    }

    @Override
    public void discard() {
        tail.close();
    }

    private void write(Exchange exchange, CompletionStage<Buffer> next) {
        next.whenComplete(
                (text, failure) -> {
                    if (!exchange.isOpen()) {
                        tail.close();
                    } else if (failure != null) {
                        tail.close();
                        Failed.of(exchange, failure).send(exchange);
                    } else {
                        write(exchange, text);
                    }
                });
    }

    private void write(Exchange exchange, Buffer text) {
        HttpServerResponse response = exchange.request().response();
        response.write(text);
        if (!tail.hasNext()) {
            tail.close();
            response.end();
        } else if (response.writeQueueFull()) {
            Drain.once(response, () -> readOn(exchange));
        } else {
            readOn(exchange);
        }
    }

    private void readOn(Exchange exchange) {
        write(
                exchange,
                tail.next()
                        .thenCompose(
                                piece -> {
                                    String end = piece.endsRange() ? segments.remove() : ",";
                                    return exchange.work(
                                            piece.keys().getSerializedSize(),
                                            () -> text(piece).appendString(end));
                                }));
    }

    private Buffer text(ListingTail.Piece piece) {
        Buffer text = Buffer.buffer(piece.keys().getSerializedSize());
        for (KeyValue entry : piece.keys().getKvsList()) {
            text.appendString(text.length() == 0 ? "" : ",")
                    .appendBuffer(JsonText.of(json -> entries.write(json, entry)));
        }
        return text;
    }
}
