package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.query.Omissions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one step of a search found.
 *
 * @param revision the revision that was searched
 * @param hits in order
 * @param scanned how many keys this step looked at
 * @param omissions those of them whose values a query could not read completely
 * @param next where the next step begins, or null if this was the last
 * @param restricted whether the caller may read only some of the keys. Only these are searched
 * @param index the name of the index that this step has used; empty if it has scanned
 * @param scanReason why it has not used an index that fits; otherwise empty
 */
public record Found(
        long revision,
        List<Hit> hits,
        long scanned,
        Omissions omissions,
        @Nullable ByteString next,
        boolean restricted,
        String index,
        String scanReason) {
    /**
     * A key that was found.
     *
     * @param version without the value
     * @param fields the selected fields as a JSON object; null if the query selects none
     */
    public record Hit(KeyValue version, int valueBytes, @Nullable String fields) {}

    /** Copies the list. */
    public Found {
        hits = List.copyOf(hits);
    }
}
