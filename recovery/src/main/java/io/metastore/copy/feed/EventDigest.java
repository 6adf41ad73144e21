package io.metastore.copy.feed;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.Event;
import io.metastore.jdk.Digests;
import java.security.MessageDigest;

/** Tells the events of a revision from those that another lineage has at the same revision. */
public final class EventDigest {
    private final MessageDigest digest = Digests.sha256();
    private boolean empty = true;

    public void add(Event event) {
        digest.update(event.toByteArray());
        empty = false;
    }

    /** Empty without events. The next event begins another revision. */
    public ByteString end() {
        ByteString result = empty ? ByteString.EMPTY : ByteString.copyFrom(digest.digest());
        empty = true;
        return result;
    }
}
