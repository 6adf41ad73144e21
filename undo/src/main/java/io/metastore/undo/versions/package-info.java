/** The changes of keys, from a store's history and from a backup. */
@NullMarked
package io.metastore.undo.versions;

import org.jspecify.annotations.NullMarked;
