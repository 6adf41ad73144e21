/**
 * Remembers for a while which requests have been carried out, so that a client can send a request
 * again without knowing whether the first attempt arrived. The table is part of the replicated
 * state: it survives a change of leader and is part of snapshots.
 */
@NullMarked
package io.metastore.apply.retries;

import org.jspecify.annotations.NullMarked;
