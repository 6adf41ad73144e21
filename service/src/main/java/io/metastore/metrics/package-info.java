/** How the parts of a member declare their figures, without knowing who collects them. */
@NullMarked
package io.metastore.metrics;

import org.jspecify.annotations.NullMarked;
