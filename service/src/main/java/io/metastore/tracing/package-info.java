/**
 * How a request reports where its time goes. It knows no library, so a member without tracing loads
 * none. A trace never has keys or values, and never enters the Raft log.
 */
@NullMarked
package io.metastore.tracing;

import org.jspecify.annotations.NullMarked;
