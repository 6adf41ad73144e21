package io.metastore.cli.etcdctl.kv;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Client;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range of keys in order, page by page and all at the same revision.
 *
 * <p>For each page, etcd counts all keys up to the end of the range, so equal pages would take time
 * in the square of the keys. Pages of names therefore grow. Pages of values cannot, because any
 * value may be large. In a long range, they end at a name that was read ahead.
 */
public final class KeyPages implements Iterator<KeyValue> {
    private static final int PAGE_KEYS = 100;
    private static final long FIRST_NAMES = 1000;
    private static final long NAMES_BYTES_MAX = 8 << 20;

    /** With fewer keys, counting them again costs less than reading their names. */
    private static final long LONG_RANGE_KEYS = 20L * PAGE_KEYS;

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final Client client;
    private final boolean keysOnly;
    private final ByteString end;
    private final Deque<KeyValue> page = new ArrayDeque<>();
    private ByteString next;
    private long revision;
    private boolean complete;
    private long limit;

    /** The names of the keys after this page; null unless values are read from a long range. */
    private @Nullable KeyPages names;

    /** How many keys the last response has counted. */
    private long counted;

    /**
     * Reads the first page.
     *
     * @param revision 0 for the current revision
     */
    public KeyPages(Client client, KeyRange range, long revision, boolean keysOnly) {
        this.client = client;
        this.keysOnly = keysOnly;
        this.next = range.key();
        this.end = range.end();
        this.revision = revision;
        this.limit = keysOnly ? FIRST_NAMES : PAGE_KEYS;
        read();
    }

    private void read() {
        if (names == null && !keysOnly && counted > LONG_RANGE_KEYS) {
            names = new KeyPages(client, new KeyRange(next, end), revision, true);
        }
        ByteString pageEnd = names == null ? end : endOfPage(names);
        RangeResponse response =
                client.stub(KVGrpc::newBlockingStub)
                        .range(
                                RangeRequest.newBuilder()
                                        .setKey(next)
                                        .setRangeEnd(pageEnd)
                                        .setRevision(revision)
                                        .setLimit(limit)
                                        .setKeysOnly(keysOnly)
                                        .build());
        if (revision == 0) {
            revision = response.getHeader().getRevision();
        }
        page.addAll(response.getKvsList());
        counted = response.getCount();
        complete = !response.getMore() && pageEnd.equals(end);
        if (!page.isEmpty()) {
            next = page.getLast().getKey().concat(ZERO);
        }
        if (keysOnly && response.getSerializedSize() <= NAMES_BYTES_MAX / 2) {
            limit = Math.max(limit, 2L * response.getKvsCount());
        }
    }

    /** The first name that does not fit into the next page, or the end of the range. */
    private ByteString endOfPage(KeyPages ahead) {
        ahead.skipTo(next);
        Iterators.advance(ahead, PAGE_KEYS);
        return ahead.hasNext() ? ahead.page.element().getKey() : end;
    }

    /** The revision at which all keys are read. */
    public long revision() {
        return revision;
    }

    @Override
    public boolean hasNext() {
        if (page.isEmpty() && !complete) {
            read();
        }
        return !page.isEmpty();
    }

    @Override
    public KeyValue next() {
        if (!hasNext()) {
            throw new NoSuchElementException("there are no more keys");
        }
        return page.remove();
    }

    /** Continues with the first key from this one on. */
    public void skipTo(ByteString key) {
        while (!page.isEmpty() && isBefore(page.peek().getKey(), key)) {
            page.remove();
        }
        if (page.isEmpty() && !complete && isBefore(next, key)) {
            next = key;
            // Most of a large page would be skipped again.
            limit = Math.min(limit, FIRST_NAMES);
        }
    }

    private static boolean isBefore(ByteString left, ByteString right) {
        return ByteString.unsignedLexicographicalComparator().compare(left, right) < 0;
    }
}
