/**
 * Compares keys with those of the past, and brings those back: from the history, a backup or an
 * export.
 */
@NullMarked
package io.metastore.cli.etcdctl.undo;

import org.jspecify.annotations.NullMarked;
