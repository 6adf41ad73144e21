package io.metastore.auth;

import org.jspecify.annotations.Nullable;

/** Finds the keys that are attached to a lease, without reading all of them. */
@FunctionalInterface
public interface LeaseKeys {
    /** The first key of the lease that is not less than {@code from}, or null. */
    byte @Nullable [] first(long lease, byte[] from);
}
