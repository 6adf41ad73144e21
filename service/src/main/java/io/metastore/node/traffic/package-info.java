/**
 * Counts the requests, bytes and watch events of this member by client and by key, while somebody
 * measures. {@code node.access.Caller} reports them, so every interface is counted alike.
 */
@NullMarked
package io.metastore.node.traffic;

import org.jspecify.annotations.NullMarked;
