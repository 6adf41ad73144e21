/** What a write that bypasses the API server must know of Kubernetes' objects and controllers. */
@NullMarked
package io.metastore.undo.objects;

import org.jspecify.annotations.NullMarked;
