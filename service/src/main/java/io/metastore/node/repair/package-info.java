/**
 * Replaces a damaged member: its request for a successor, and the rules by which the leader grants
 * it.
 */
@NullMarked
package io.metastore.node.repair;

import org.jspecify.annotations.NullMarked;
