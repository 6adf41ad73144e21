package io.metastore.cli.etcdctl.kv;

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

/** Reads a range of keys in order, page by page and all at the same revision. */
public final class KeyPages implements Iterator<KeyValue> {
    private static final long PAGE_KEYS = 100;
    private static final long PAGE_KEYS_WITHOUT_VALUES = 1000;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final Client client;
    private final boolean keysOnly;
    private final ByteString end;
    private final Deque<KeyValue> page = new ArrayDeque<>();
    private ByteString next;
    private long revision;
    private boolean complete;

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
        read();
    }

    private void read() {
        RangeResponse response =
                client.stub(KVGrpc::newBlockingStub)
                        .range(
                                RangeRequest.newBuilder()
                                        .setKey(next)
                                        .setRangeEnd(end)
                                        .setRevision(revision)
                                        .setLimit(keysOnly ? PAGE_KEYS_WITHOUT_VALUES : PAGE_KEYS)
                                        .setKeysOnly(keysOnly)
                                        .build());
        if (revision == 0) {
            revision = response.getHeader().getRevision();
        }
        page.addAll(response.getKvsList());
        complete = !response.getMore();
        if (!page.isEmpty()) {
            next = page.getLast().getKey().concat(ZERO);
        }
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
        }
    }

    private static boolean isBefore(ByteString left, ByteString right) {
        return ByteString.unsignedLexicographicalComparator().compare(left, right) < 0;
    }
}
