package io.metastore.operator.member;

import io.metastore.operator.api.AuthSpec;
import io.metastore.operator.api.ManagedAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calls that the operator makes to members. */
public interface MemberCalls {
    /** Asks a member for its status. */
    MemberResponse report(MemberAddress address);

    /** The mode of the cluster; empty if the member does not respond. */
    Optional<ModeReport> mode(MemberAddress address);

    /**
     * The lineage that the data belongs to.
     *
     * @throws MemberCallException if the call was rejected or not answered
     */
    Lineage lineage(MemberAddress address);

    /** The linearizable member list; empty if the member cannot read it. */
    Optional<List<MemberEntry>> members(MemberAddress address);

    /**
     * @throws MemberCallException if the call was rejected or not answered
     */
    void addLearner(MemberAddress address, String peerUrl);

    /**
     * @throws MemberCallException if the call was rejected or not answered
     */
    void promote(MemberAddress address, long memberId);

    /**
     * @throws MemberCallException if the call was rejected or not answered
     */
    void remove(MemberAddress address, long memberId);

    /**
     * @param address of the leader
     * @throws MemberCallException if the call was rejected or not answered
     */
    void moveLeader(MemberAddress address, long targetId);

    /**
     * Raises the level of the cluster to that of its newest program.
     *
     * @throws MemberCallException if the call was rejected or not answered
     */
    void finishUpgrade(MemberAddress address);

    /**
     * Makes the users and roles of the cluster as specified, and turns authentication on.
     *
     * @param managed what earlier specifications have listed
     * @throws MemberCallException if a call was rejected or not answered; the others are repeated
     *     the next time
     */
    void secure(MemberAddress address, AuthSpec auth, ManagedAccess managed);

    /**
     * Whether the member would take these settings from its override file; false if it cannot tell.
     */
    boolean acceptsOverrides(MemberAddress address, Map<String, String> values);
}
