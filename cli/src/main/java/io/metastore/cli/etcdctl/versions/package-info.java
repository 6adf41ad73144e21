/**
 * Reads the versions of keys from a cluster's history and its continuous backup, as one sequence.
 */
@NullMarked
package io.metastore.cli.etcdctl.versions;

import org.jspecify.annotations.NullMarked;
