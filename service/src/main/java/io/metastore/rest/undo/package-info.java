/** The paths that take changes back. */
@NullMarked
package io.metastore.rest.undo;

import org.jspecify.annotations.NullMarked;
