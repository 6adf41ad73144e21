/** Durations, times and names as users write them, for settings and for flags. */
@NullMarked
package io.metastore.text;

import org.jspecify.annotations.NullMarked;
