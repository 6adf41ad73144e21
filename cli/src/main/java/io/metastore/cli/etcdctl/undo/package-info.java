/**
 * Compares keys with those of the past, and brings those back: from the history or from a backup.
 */
@NullMarked
package io.metastore.cli.etcdctl.undo;

import org.jspecify.annotations.NullMarked;
