package io.metastore.client.kv;

import java.util.List;

/**
 * The response to a {@link Search}.
 *
 * @param hits in the order of their keys
 * @param index the index that the whole search has used; empty if it has read all keys
 * @param scanReason why it has not used an index that fits; otherwise empty
 * @param skipped the values that could not be read, and so meet no condition
 * @param uncertain the objects of a newer Kubernetes with unknown fields where the search looks
 */
public record SearchAnswer(
        long revision,
        List<Hit> hits,
        String index,
        String scanReason,
        long skipped,
        long uncertain) {

    /**
     * A key that was found.
     *
     * @param kv without its value
     * @param fields a JSON object with the selected paths as its names; empty if none are selected
     */
    public record Hit(KeyValue kv, String fields) {}

    public SearchAnswer {
        hits = List.copyOf(hits);
    }
}
