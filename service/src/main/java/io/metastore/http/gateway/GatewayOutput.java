package io.metastore.http.gateway;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.metastore.message.ResponsePart;

/** Receives the responses of a call. Used on the request's event loop, except where noted. */
interface GatewayOutput {
    void message(Message message);

    /** Takes the next part of a single large response, while it {@link #isReady}. */
    default void part(ResponsePart part) {
        throw new IllegalStateException("this output takes no response in parts");
    }

    /** Announces a response for {@link #message}. Its memory counts from now on. Any thread. */
    default void announce(Message message) {}

    /** An announced response has been written or discarded. */
    default void release() {}

    /** Sets what runs when the output is ready again after work of its own. */
    default void whenReady(Runnable task) {}

    /** The call has ended. Called once. */
    void end(Status status);

    /** Whether the client can receive more data. Any thread. */
    boolean isReady();
}
