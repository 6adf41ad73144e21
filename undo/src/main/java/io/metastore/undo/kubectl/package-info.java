/** Objects as kubectl names and shows them: kinds, names, content and authors. */
@NullMarked
package io.metastore.undo.kubectl;

import org.jspecify.annotations.NullMarked;
