package io.metastore.raft.jraft.network;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.List;

/**
 * The fields that members add to the messages of the library. The library does not know them, and
 * so ignore them. A number never changes its meaning.
 */
public final class ExtraFields {
    /** In each request of a leader: the ID of its term. */
    static final int TERM_ID = 1000;

    /** In requests for votes, and the first ones of a leader. */
    static final int LINEAGE = 1001;

    /** In each request of a leader that serves no reads by lease. */
    static final int READS_BY_INDEX = 1002;

    /** In the response to a heartbeat, if the follower has committed more than it had confirmed. */
    private static final int COMMITTED_INDEX = 1003;

    private ExtraFields() {}

    /** Whether the leader that has sent a request asks a majority before each read. */
    public static boolean readsByIndex(Message request) {
        return request.getUnknownFields().hasField(READS_BY_INDEX);
    }

    public static Message withCommittedIndex(Message response, long index) {
        var fields = UnknownFieldSet.newBuilder().addField(COMMITTED_INDEX, number(index));
        return response.toBuilder().setUnknownFields(fields.build()).build();
    }

    /** Returns 0 if the response does not tell it. */
    public static long committedIndexIn(Message response) {
        List<Long> found = response.getUnknownFields().getField(COMMITTED_INDEX).getVarintList();
        return found.isEmpty() ? 0 : found.get(0);
    }

    static Field number(long value) {
        return Field.newBuilder().addVarint(value).build();
    }
}
