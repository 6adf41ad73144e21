package io.metastore.peer;

/**
 * Receives the outcome of a request: one of the methods is called, once, by the connection's
 * thread. Until it returns, the connection reads nothing more.
 */
public interface AnswerReceiver<A> {
    void answered(A answer);

    /** The request failed. This can happen before the method that sends the request returns. */
    void failed(RequestFailure failure);
}
