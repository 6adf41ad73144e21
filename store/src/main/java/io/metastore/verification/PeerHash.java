package io.metastore.verification;

import io.metastore.mvcc.hash.HashAnswer;
import org.jspecify.annotations.Nullable;

/**
 * The answer of a peer to a request for its hash.
 *
 * @param memberId the id of the peer
 * @param answer null if it does not have the hash or did not answer in time
 */
public record PeerHash(long memberId, @Nullable HashAnswer answer) {}
