/**
 * Commands that etcdctl does not have: folders, history, comparison and restoring of keys. They
 * only use etcd's API.
 */
@NullMarked
package io.metastore.cli.etcdctl.browse;

import org.jspecify.annotations.NullMarked;
