/** Reads all changes of a cluster with etcd's API: events, leases, compactions and users. */
@NullMarked
package io.metastore.copy.feed;

import org.jspecify.annotations.NullMarked;
