package io.metastore.mvcc;

import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.mvcc.row.KeyRange;
import java.util.List;

/**
 * Reads a range in chunks, in key order, all at the same revision. Each chunk may use a new {@link
 * ReadTxn}, so that a slow client does not hold a snapshot open. If the revision is compacted in
 * the meantime, the next chunk fails. Supports neither sorting nor filters. Used by one thread at a
 * time.
 */
public final class RangeChunks {
    private final RangeRequest request;
    private final long revision;
    private final long count;
    private KeyRange rest;
    private long sent;
    private boolean finished;

    /** Fixes the revision: that of the request, or the current one of {@code txn}. */
    RangeChunks(ReadTxn txn, RangeRequest request) {
        this.request = request;
        this.revision = txn.resolve(request.getRevision());
        this.rest = KeyRange.of(request.getKey(), request.getRangeEnd());
        this.count = countsFirst(request) ? txn.versionsAt(revision).count(rest) : 0;
    }

    /** Whether the start counts all keys of the range, which may take long. */
    public static boolean countsFirst(RangeRequest request) {
        return request.getCountOnly() || request.getLimit() > 0;
    }

    /** Whether the last chunk has been returned. */
    public boolean isFinished() {
        return finished;
    }

    /**
     * Returns the next chunk of at most {@code rows} keys. Only the last chunk has {@code more} and
     * {@code count}, with the values for the whole range.
     *
     * @param txn any state that is not older than the first one
     * @param room reserves the memory for the chunk
     * @throws EtcdException COMPACTED if the revision has been compacted in the meantime
     */
    public RangeResponse next(ReadTxn txn, long rows, AnswerRoom room) {
        if (finished || rows <= 0) {
            throw new IllegalStateException("finished=" + finished + " rows=" + rows);
        }
        Versions versions = txn.versionsAt(revision);
        if (request.getCountOnly()) {
            finished = true;
            return RangeResponse.newBuilder().setCount(count).build();
        }
        long wanted = request.getLimit() > 0 ? Math.min(rows, request.getLimit() - sent) : rows;
        long max = wanted == Long.MAX_VALUE ? 0 : wanted + 1;
        List<KeyValue> found = versions.scan(rest, max, Direction.FORWARD, room);
        boolean more = found.size() > wanted;
        List<KeyValue> piece = more ? found.subList(0, Math.toIntExact(wanted)) : found;
        sent += piece.size();
        if (more) {
            rest = rest.after(piece.get(piece.size() - 1).getKey());
        }
        finished = !more || sent == request.getLimit();

        RangeResponse.Builder response = RangeResponse.newBuilder();
        piece.forEach(version -> response.addKvs(Projection.apply(request, version)));
        if (finished) {
            response.setMore(more).setCount(more ? count : sent);
        }
        return response.build();
    }
}
