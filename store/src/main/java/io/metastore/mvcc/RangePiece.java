package io.metastore.mvcc;

import io.metastore.api.etcdserverpb.RangeResponse;
import org.jspecify.annotations.Nullable;

/**
 * As many keys of a range as a {@link PieceBudget} has allowed.
 *
 * @param response has no header. The first piece has {@code count} and {@code more} for the whole
 *     range, and later ones have only keys
 * @param rest null if no keys follow
 */
public record RangePiece(RangeResponse response, @Nullable RangeRest rest) {}
