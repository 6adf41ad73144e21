/**
 * The transport between members. Each member opens its own connections to the others and sends its
 * requests over them; answers come back on the same connection. The package knows neither Raft nor
 * what the requests mean. Its generated classes are the messages of {@code metastore/peer.proto}.
 *
 * <p>All work on a connection is done by one thread, the <em>connection's thread</em>. It also
 * calls the handlers of requests and the receivers of answers, so that most messages need no
 * hand-off to another thread. {@code docs/adr/0029} has the reasons.
 */
@NullMarked
package io.metastore.peer;

import org.jspecify.annotations.NullMarked;
