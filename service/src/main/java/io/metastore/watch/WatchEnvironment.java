package io.metastore.watch;

import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.sharing.Budget;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/**
 * The dependencies of the hub.
 *
 * @param history the history of the store
 * @param headers creates the header for a revision. The revision is 0 for watchers canceled by a
 *     compaction. Called on event loops
 * @param pageReads runs the reads of history
 * @param random spreads the progress notifications over time. Used under the hub's lock
 * @param memory for long keys of watchers, for the spans of those that are behind, and for the
 *     events of clients that do not read
 */
public record WatchEnvironment(
        History history,
        LongFunction<ResponseHeader> headers,
        PageReads pageReads,
        RandomGenerator random,
        Budget memory,
        WatchTime time,
        WatchQuota quota) {}
