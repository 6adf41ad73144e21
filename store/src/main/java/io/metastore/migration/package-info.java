/**
 * Converts the data directory of an etcd: loads its database like a {@code backup}, and then
 * applies the newer entries of its log with the same code as MetaStore's own log. Knows what etcd's
 * entries mean and which of them etcd itself rejected.
 */
@NullMarked
package io.metastore.migration;

import org.jspecify.annotations.NullMarked;
