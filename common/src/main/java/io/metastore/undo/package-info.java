/** What the command and the member share of the transactions that put keys back. */
@NullMarked
package io.metastore.undo;

import org.jspecify.annotations.NullMarked;
