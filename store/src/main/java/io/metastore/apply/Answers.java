package io.metastore.apply;

import io.metastore.mvcc.AnswerRoom;
import org.jspecify.annotations.Nullable;

/**
 * The commands of an entry whose clients wait for a response on this member. Only the member that
 * received a command builds its full response. Other members, and members that replay their log
 * after a restart, only apply the changes.
 */
@FunctionalInterface
public interface Answers {
    /** No client waits. */
    Answers NONE = command -> null;

    /**
     * Returns the memory for the response to one command.
     *
     * @param command the position of the command in the entry
     * @return null if no client waits for this response
     */
    @Nullable AnswerRoom roomFor(int command);
}
