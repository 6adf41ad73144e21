package io.metastore.client;

import io.metastore.client.kv.KeyValue;
import io.metastore.client.kv.Range;
import io.metastore.client.kv.RangeAnswer;
import io.metastore.client.spi.Connection;
import java.util.ArrayList;
import java.util.List;

/** Reads a range in pages, so that no response is too large for the store. */
final class Listing {
    static final int PAGE_KEYS = 500;

    private Listing() {}

    /** All pages show the revision of the first. */
    static List<KeyValue> all(Connection connection, Range range) {
        RangeAnswer page = Blocking.response(connection.range(range.withLimit(PAGE_KEYS)));
        Range pinned = range.withLimit(PAGE_KEYS).atRevision(page.revision());
        List<KeyValue> all = new ArrayList<>(page.kvs());
        while (page.more()) {
            Range rest = pinned.from(all.get(all.size() - 1).key().next());
            page = Blocking.response(connection.range(rest));
            all.addAll(page.kvs());
        }
        return List.copyOf(all);
    }
}
