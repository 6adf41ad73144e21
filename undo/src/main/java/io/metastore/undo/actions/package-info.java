/** Finds what one command did among the changes of a store, and plans to take back just that. */
@NullMarked
package io.metastore.undo.actions;

import org.jspecify.annotations.NullMarked;
