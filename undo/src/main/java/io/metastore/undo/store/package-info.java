/** The little that an undo needs of a store, which may be etcd, a cluster or the member itself. */
@NullMarked
package io.metastore.undo.store;

import org.jspecify.annotations.NullMarked;
