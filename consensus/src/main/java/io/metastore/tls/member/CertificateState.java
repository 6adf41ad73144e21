package io.metastore.tls.member;

import java.time.Instant;

/**
 * How the certificates of a member are.
 *
 * @param expiry when the first of those in use expires
 * @param problem why those on disk are not in use, or that those in use have expired; empty if all
 *     is well
 */
public record CertificateState(Instant expiry, String problem) {}
