package io.metastore.node.kv;

import com.google.protobuf.Message;
import io.metastore.node.access.Discardable;
import org.jspecify.annotations.Nullable;

/**
 * The response to a range or a txn, which may be too large to be in memory at once (ADR 0078).
 *
 * @param head all of the response but the last keys of its ranges
 * @param tail reads those keys; null if the head has all. The receiver must close it
 */
public record Listing<T extends Message>(T head, @Nullable ListingTail tail)
        implements Discardable {
    @Override
    public void discard() {
        if (tail != null) {
            tail.close();
        }
    }

    static <T extends Message> Listing<T> whole(T response) {
        return new Listing<>(response, null);
    }
}
