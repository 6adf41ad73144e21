/**
 * The load generator {@code metastore bench}: its commands and their options. It only uses the etcd
 * protocol, so results for MetaStore and etcd are comparable.
 *
 * <p>{@code load} defines the requests of each command, {@code run} sends them, and {@code report}
 * contains their latencies.
 */
@NullMarked
package io.metastore.cli.bench;

import org.jspecify.annotations.NullMarked;
