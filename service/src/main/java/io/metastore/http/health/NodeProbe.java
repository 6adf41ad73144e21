package io.metastore.http.health;

import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The information that health checks need from the member. Any thread. Does not block. Stages
 * complete within the member's request timeout.
 */
public interface NodeProbe {
    /**
     * A linearizable read. Fails with the error that a client would receive, whose message is
     * shown.
     */
    CompletionStage<Void> linearizableRead();

    /** A serializable read. Fails in the same way. */
    CompletionStage<Void> serializableRead();

    /** Fails with the reason if the member runs but does not serve its data to clients. */
    CompletionStage<Void> serving();

    /** Fails if the member is stuck, or much slower than the others. */
    CheckResult progress();

    boolean hasLeader();

    /** Whether the member is a learner that does not serve all requests. */
    boolean isRestrictedLearner();

    /**
     * Fails with the reason if a tenant is a standby.
     *
     * @param tenant null for the cluster: "default", and those that its failover has left behind
     */
    CompletionStage<Void> primary(@Nullable String tenant);

    /** Warns of tenants that take no writes, without their names. Never fails. */
    CheckResult tenants();

    /**
     * The names of the alarms raised by any member, such as {@code NOSPACE} and {@code CORRUPT}.
     */
    Set<String> alarms();
}
