package io.metastore.raft;

import java.util.concurrent.CompletionStage;

/**
 * The only way to the members that {@link Lineage#admitsOlderProgramAt} keeps out. Nothing here
 * changes their data or their term. Any thread.
 */
public interface RefusedMembers {
    /** Whether a member follows no leader, and its log has nothing after an entry. */
    CompletionStage<Boolean> endsBy(long memberId, EntryId entry);

    /** Like {@link Consensus#callMember}. */
    CompletionStage<byte[]> call(long memberId, byte[] request, long timeoutMillis);

    /** Lets a member connect, also after a restart. */
    void admit(long memberId);
}
