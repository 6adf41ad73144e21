package io.metastore.mvcc;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.mvccpb.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a response that have not been read yet. Any state that still has the revision can
 * read them.
 *
 * @param request with the revision that the first piece has read
 * @param after the last version so far, without its value; null if there was none
 * @param keys how many follow
 * @param bytes what they add to the encoded response
 */
public record RangeRest(RangeRequest request, @Nullable KeyValue after, long keys, long bytes) {}
