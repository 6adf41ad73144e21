/**
 * The location of a continuous backup: its bases and segments, what can be restored from them, and
 * the replay. docs/developing/backup-format.md describes the files and defines the terms. The
 * package does not talk to a cluster. Only the tools use it; the server never loads these classes.
 */
@NullMarked
package io.metastore.continuous;

import org.jspecify.annotations.NullMarked;
