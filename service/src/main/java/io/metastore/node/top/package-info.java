/**
 * Who causes the load of the cluster, and which prefixes take its space. Only root may ask, and
 * nothing runs while nobody does.
 */
@NullMarked
package io.metastore.node.top;

import org.jspecify.annotations.NullMarked;
