/** The results that REST and the commands give in the same JSON. */
@NullMarked
package io.metastore.result;

import org.jspecify.annotations.NullMarked;
