package io.metastore.raft;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A replicated log of byte entries. Safe for any thread; no method blocks except {@link #start} and
 * {@link #close()}. Futures complete on threads of the library: hand work off.
 */
public interface Consensus extends AutoCloseable {
    /**
     * Opens the log, loads the newest snapshot into the state machine, replays the entries behind
     * it once they are known to be committed, and joins the group.
     *
     * @param machine called from now on, even before this method returns
     * @param handler answers the calls of other processes
     * @throws CorruptLogException when the log is damaged anywhere but at its very end
     * @throws OtherLineageException after {@link #leftBehind}
     * @throws DirectoryInUseException when another process works on the data directory
     */
    void start(StateMachine machine, PeerHandler handler);

    /**
     * Appends an entry if this member leads. The stage says only whether the entry was taken: it
     * completes normally once the entry has been committed and applied here, and fails with {@link
     * NotLeaderException} when it was certainly not appended, or with {@link ProposalLostException}
     * when its fate is not known.
     */
    CompletionStage<Void> propose(byte[] entry);

    /**
     * A linearizable read point, at any member: the stage completes with a log index such that a
     * state which has applied it contains every write acknowledged before this call. The index has
     * been applied here by then. Fails when there is no leader or no majority in time.
     */
    CompletionStage<Long> readBarrier();

    /** Like {@link #readBarrier}, but a majority confirms the leader in every {@link ReadMode}. */
    default CompletionStage<Long> confirmedBarrier() {
        return readBarrier();
    }

    /**
     * Whether this member leads and is the only one that can have acknowledged anything, so that
     * what it has applied can be read without asking. Cheap.
     */
    boolean answersAlone();

    /**
     * A call to the present leader, answered by its {@link PeerHandler}; bounded by the time-out.
     */
    CompletionStage<byte[]> callLeader(byte[] request, long timeoutMillis);

    /**
     * A call to a member, this one included, answered by its {@link PeerHandler#handleAsMember}
     * regardless of which member leads; bounded by the time-out. It fails like {@link #propose}:
     * with {@link NotLeaderException} when the handler has certainly not seen it.
     */
    CompletionStage<byte[]> callMember(long memberId, byte[] request, long timeoutMillis);

    /**
     * Sets the addresses of members, which also apply after a restart; what was said of others
     * before stays. Called by the apply thread; never waits for the disk.
     */
    void reachAt(Collection<Peer> members);

    /**
     * The configuration of the group, certainly committed. Fails unless this member leads and no
     * change is under way.
     */
    CompletionStage<GroupConfiguration> configuration();

    /**
     * Changes the configuration, when this member leads. Completes when the change is committed; a
     * failure leaves open whether it will be.
     */
    CompletionStage<Void> change(GroupChange change);

    /** Asks another voter to take over from this leader; completes when it has been asked. */
    CompletionStage<Void> transferLeadership(long memberId);

    /**
     * Takes a snapshot now and truncates the log behind it. Ignored while one is being taken, and
     * delayed while another member catches up from the last one.
     */
    void snapshot();

    /**
     * Discards all entries that the newest snapshot contains, and gives their space back to the
     * disk. Needs no leader. Completes when that is done, or has turned out to be impossible.
     */
    default CompletionStage<Void> dropLog(LogDrop how) {
        return CompletableFuture.completedStage(null);
    }

    /** Whether this member cannot connect to a peer URL that asks for TLS. */
    default boolean lacksPeerCertificates() {
        return false;
    }

    /** The address that was last set for a member, also before a restart. */
    default Optional<Peer> addressOf(long memberId) {
        return Optional.empty();
    }

    /** Where the log of this member comes from; empty unless it has been started. Never waits. */
    default Optional<Lineage> lineage() {
        return Optional.empty();
    }

    /**
     * A call to whichever process has an address, answered by its {@link
     * PeerHandler#handleStranger} even if it does not know this member.
     */
    default CompletionStage<byte[]> callAsStranger(
            Peer address, byte[] request, long timeoutMillis) {
        return CompletableFuture.failedStage(new NotLeaderException("not supported"));
    }

    /**
     * Lets later starts fail with this message, unless they force a new cluster. Writes a small
     * file.
     */
    default void leftBehind(String message) {}

    /**
     * Takes over which members another one of the same lineage has seen serve, or has admitted.
     * Never waits.
     */
    default void learnFrom(Lineage other) {}

    /** The snapshots that this member is sending or receiving. */
    default List<SnapshotTransfer> transfers() {
        return List.of();
    }

    /**
     * Who votes by the last configuration in this log; empty if that is not known. A voter of the
     * member list gets its vote only when it has caught up. Never waits.
     */
    default Optional<Set<Long>> voters() {
        return Optional.empty();
    }

    /** What this member knows at this moment. Cheap. */
    ConsensusStatus status();

    /** Never waits for the disk or the state machine. */
    default Activity activity() {
        ConsensusStatus status = status();
        return new Activity(status.role() == Role.LEADER, status.appliedIndex(), 0, 0);
    }

    /**
     * While this is set, the member sends nothing as a leader or candidate, so that the others
     * elect one of themselves. It still follows and votes. Never waits.
     */
    default void standAside(boolean aside) {}

    /**
     * Tells the others that this leader {@link #standAside stands aside}, so that they elect
     * without waiting for the timeout. It serves no more reads by lease in its term. Never waits.
     */
    default void resign() {}

    /** The memory of the entries that this leader has taken, and not yet applied. */
    default long proposedBytes() {
        return 0;
    }

    /** Leaves the group and releases log, sockets and threads. */
    @Override
    void close();
}
