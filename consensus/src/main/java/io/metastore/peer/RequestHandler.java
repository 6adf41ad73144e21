package io.metastore.peer;

import com.google.protobuf.MessageLite;

/**
 * Handles requests of one type. The connection's thread calls it in the order of arrival and reads
 * nothing more until it returns. An exception fails the request.
 */
@FunctionalInterface
public interface RequestHandler<Q> {
    /**
     * Handles a request.
     *
     * @param senderId id of the member that sent the request; 0 for a process that is no member
     * @param answer must be used once, now or later
     */
    void handle(long senderId, Q request, Answer answer);

    /** Sends the answer to one request. Any thread. */
    interface Answer {
        void send(MessageLite answer);

        /**
         * Sends an error instead.
         *
         * @param code has a meaning for this type of request, or is one of the constants of {@link
         *     RequestFailure}
         */
        void fail(int code, String reason);
    }
}
