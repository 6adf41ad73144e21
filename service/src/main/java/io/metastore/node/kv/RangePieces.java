package io.metastore.node.kv;

import io.metastore.api.etcdserverpb.RangeResponse;
import java.util.concurrent.CompletionStage;

/** A range that is read in pieces. Not thread-safe. */
public interface RangePieces {
    /** Whether the last piece has been read. */
    boolean isFinished();

    /**
     * Reads the next piece, after the previous one has arrived. Only the last one has a header, the
     * count, and whether there are more keys. Fails if the revision has been compacted. Completes
     * at once or on the caller's executor.
     */
    CompletionStage<RangeResponse> next();
}
