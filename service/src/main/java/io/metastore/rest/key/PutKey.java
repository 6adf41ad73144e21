package io.metastore.rest.key;

import com.google.protobuf.ByteString;
import io.metastore.input.LeaseChoice;
import java.util.List;

/**
 * A request to store a value.
 *
 * @param conditions all of them must be true
 * @param prevKv whether the answer shows the version before
 */
public record PutKey(
        ByteString key,
        ByteString value,
        LeaseChoice lease,
        List<Condition> conditions,
        boolean prevKv) {
    public PutKey {
        conditions = List.copyOf(conditions);
    }
}
