package io.metastore.message;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.node.kv.ListingTail;
import java.util.List;

/**
 * A part of a response that is too large to be in memory at once (ADR 0078). A service passes a
 * {@link Head} and then all {@link Keys} or {@link Events} to {@code ServerCall.sendMessage}, in
 * place of the one message. The transport and the gateway join them, so clients see an ordinary
 * response.
 */
public sealed interface ResponsePart {
    /** Its bytes in the encoded response. */
    Encoded encoded();

    /**
     * The first part.
     *
     * @param message a range response or a txn response, without the last keys of its ranges; or a
     *     watch response without its events
     * @param gapBytes for each range, the encoded size of the keys that it lacks; or that of the
     *     events
     * @param responseBytes the encoded size of the whole response
     */
    record Head(Message message, List<Long> gapBytes, long responseBytes, Encoded encoded)
            implements ResponsePart {}

    /** The next keys of the first gap that is not full. */
    record Keys(ListingTail.Piece piece, Encoded encoded) implements ResponsePart {}

    /**
     * The next events of a watch response. They are its last field, so nothing follows them.
     *
     * @param events has nothing but events
     */
    record Events(WatchResponse events, boolean last) implements ResponsePart {
        @Override
        public Encoded encoded() {
            return Encoded.of(events);
        }
    }
}
