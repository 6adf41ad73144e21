/**
 * What gRPC, the gateway and REST do alike with messages: collect their parts, convert large ones
 * on other threads, and wait until the client has room for the next.
 */
@NullMarked
package io.metastore.message;

import org.jspecify.annotations.NullMarked;
