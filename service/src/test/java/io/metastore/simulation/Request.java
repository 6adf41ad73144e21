package io.metastore.simulation;

import io.metastore.api.EtcdError;
import io.metastore.node.Tenant;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** One request of a client, and what has to be true of its answer. */
interface Request<T> {
    CompletionStage<T> send(Tenant tenant, Executor executor);

    /**
     * Checks an answer.
     *
     * @param sent when and after what the request was sent
     */
    void answered(T response, Sent sent);

    /** Checks a refusal, which says that nothing was changed, unless its fate is open. */
    default void refused(EtcdError error, Sent sent) {}

    /** Whether an answer has to take into account whatever was acknowledged before. */
    default boolean isLinearizable() {
        return true;
    }

    /**
     * The moment a request was sent.
     *
     * @param revision the newest revision that any client had been told by then
     */
    record Sent(long millis, long revision) {}
}
