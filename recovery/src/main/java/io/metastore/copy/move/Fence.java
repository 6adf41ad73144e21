package io.metastore.copy.move;

import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.copy.feed.FeedBreak;
import io.metastore.copy.follower.LastChanges;
import java.io.IOException;
import java.util.List;

/** Keeps the source of a switch from taking writes. Each method may be repeated. */
public interface Fence {
    /** What a person should know before it is closed, a line for each step. */
    List<String> plan();

    /** Whether an earlier switch to the same target has left it closed. */
    boolean isClosed();

    /** How long it has waited for a person. That does not count for the timeout of the switch. */
    default long waitedMillis() {
        return 0;
    }

    /** Does what must come just before the pause, while the copy stays close. */
    default void prepare(LastChanges copy, Runnable check) throws FeedBreak, IOException {}

    /** Whether the source is gone for good, and the target in this state has all of it. */
    default boolean hasStoppedSealed(StandbyState target) {
        return false;
    }

    /** No write is acknowledged afterwards. */
    void close();

    /**
     * Returns when the target may be promoted.
     *
     * @return the status of the target with all changes
     */
    StandbyStatusResponse awaitEnd(LastChanges copy, Runnable check) throws FeedBreak, IOException;

    /**
     * Lets the source take writes again, and throws unless it does.
     *
     * @param cancel ends the epoch of the target, so that no running switch can promote it
     */
    void open(Runnable cancel);
}
