package io.metastore.operator.member;

import java.time.Instant;

/**
 * The lineage that the data of a cluster has now.
 *
 * @param began {@link Instant#MAX} if that is not known, so that nothing counts as later
 */
public record Lineage(long id, Instant began) {}
