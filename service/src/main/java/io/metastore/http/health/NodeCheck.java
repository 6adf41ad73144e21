package io.metastore.http.health;

import java.util.concurrent.CompletionStage;

/** A health check of this member. Any thread. Does not block. */
public interface NodeCheck {
    /** The name of the check in paths, responses and metrics. */
    String name();

    /** Whether a list of results leaves this one out while it has nothing to say. */
    default boolean isQuiet() {
        return false;
    }

    /** Runs the check. The stage never fails; errors are failed results. */
    CompletionStage<CheckResult> run();
}
