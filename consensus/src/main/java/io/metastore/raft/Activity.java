package io.metastore.raft;

/**
 * What the threads of a member's log are busy with. An operation keeps its number until it ends, so
 * whoever sees the same number again knows that it has taken that long.
 *
 * @param diskOperation the change of the log or the vote that is in progress; 0 if there is none
 * @param applyOperation the call of the state machine that is in progress; 0 if there is none.
 *     Loading a snapshot does not count, because it may take minutes
 */
public record Activity(
        boolean leads, long appliedIndex, long diskOperation, long applyOperation, LogSync sync) {
    /** For a log that has synced all that it has applied. */
    public Activity(boolean leads, long appliedIndex, long diskOperation, long applyOperation) {
        this(
                leads,
                appliedIndex,
                diskOperation,
                applyOperation,
                new LogSync(appliedIndex, 0, false));
    }
}
