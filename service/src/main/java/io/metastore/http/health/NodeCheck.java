package io.metastore.http.health;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A health check of this member. Any thread. Does not block.
 *
 * @param name the name of the check in paths, responses and metrics
 * @param isQuiet whether a list of results leaves this one out while it has nothing to say
 */
public record NodeCheck(
        String name, boolean isQuiet, Supplier<CompletionStage<CheckResult>> question) {
    /** A check that knows its result at once. */
    public static NodeCheck immediate(String name, boolean isQuiet, Supplier<CheckResult> result) {
        return new NodeCheck(name, isQuiet, () -> CompletableFuture.completedFuture(result.get()));
    }

    /** Runs the check. The stage never fails; errors are failed results. */
    public CompletionStage<CheckResult> run() {
        return question.get();
    }
}
