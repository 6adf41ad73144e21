package io.metastore.http;

import io.metastore.http.health.CheckResult;
import io.metastore.http.health.NodeProbe;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A member as a test wants it to be. */
public final class StubProbe implements NodeProbe {
    public final Set<String> alarms = new HashSet<>();
    public @Nullable String linearizableFailure;
    public @Nullable String serializableFailure;
    public @Nullable String servingFailure;
    public boolean hasLeader = true;
    public boolean learner;
    public CheckResult progress = CheckResult.passed();

    @Override
    public CheckResult progress() {
        return progress;
    }

    @Override
    public CompletionStage<Void> linearizableRead() {
        return read(linearizableFailure);
    }

    @Override
    public CompletionStage<Void> serializableRead() {
        return read(serializableFailure);
    }

    @Override
    public CompletionStage<Void> serving() {
        return read(servingFailure);
    }

    @Override
    public boolean hasLeader() {
        return hasLeader;
    }

    /** Why the cluster is no primary; empty if it is one. */
    public volatile String standby = "";

    @Override
    public CheckResult tenants() {
        return CheckResult.passed();
    }

    @Override
    public CompletionStage<Void> primary(String tenant) {
        return standby.isEmpty()
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.failedStage(new IllegalStateException(standby));
    }

    @Override
    public boolean isRestrictedLearner() {
        return learner;
    }

    @Override
    public Set<String> alarms() {
        return Set.copyOf(alarms);
    }

    private static CompletionStage<Void> read(@Nullable String failure) {
        return failure == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(
                        new CompletionException(new IllegalStateException(failure)));
    }
}
