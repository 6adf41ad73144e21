/**
 * Keeps a tenant from harming the others: rates of requests, and shares of threads, queues and the
 * apply thread. The tenant "default" does not pass through it.
 */
@NullMarked
package io.metastore.node.limits;

import org.jspecify.annotations.NullMarked;
