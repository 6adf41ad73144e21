/** Which lineage the data of this member belongs to, and whether the others have the same. */
@NullMarked
package io.metastore.node.lineage;

import org.jspecify.annotations.NullMarked;
