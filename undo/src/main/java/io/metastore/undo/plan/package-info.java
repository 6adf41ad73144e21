/** What an undo would change, and how that is written and read back. */
@NullMarked
package io.metastore.undo.plan;

import org.jspecify.annotations.NullMarked;
