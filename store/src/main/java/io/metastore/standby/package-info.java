/** Replicated state: whether the cluster is a primary or a standby, and how far it has come. */
@NullMarked
package io.metastore.standby;

import org.jspecify.annotations.NullMarked;
