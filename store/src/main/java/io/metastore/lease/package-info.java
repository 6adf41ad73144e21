/**
 * Leases as part of the replicated state: their rows, their attached keys and the lease clock. The
 * package does not read the system clock; log entries provide the time.
 */
@NullMarked
package io.metastore.lease;

import org.jspecify.annotations.NullMarked;
