/** Keys, ranges and txns as users write them in JSON, in requests and in files. */
@NullMarked
package io.metastore.input;

import org.jspecify.annotations.NullMarked;
