/** What a member of a standby does for followers and operators (ADR 0060). */
@NullMarked
package io.metastore.node.standby;

import org.jspecify.annotations.NullMarked;
