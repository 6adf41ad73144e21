package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.command.LastReplacement;
import io.metastore.member.Identity;
import io.metastore.member.MemberStore;
import io.metastore.member.MemberView;
import io.metastore.metrics.Meters;
import io.metastore.peer.ClusterResponse;
import java.util.List;
import java.util.Optional;

/**
 * The member list as this member has applied it. Before anything has been applied, it is the list
 * that this member was started with. The apply thread refreshes it, any thread reads it.
 */
public final class ClusterView {
    private final Identity identity;
    private final MemberStore store;
    private final Placement placement;
    private volatile int leaderPriority;
    private volatile MemberView view;
    private volatile boolean current;
    private volatile boolean learner;
    private volatile List<Long> corruptMembers = List.of();
    private volatile boolean corrupt;

    public ClusterView(Identity identity, MemberStore store, Placement placement) {
        this.identity = identity;
        this.placement = placement;
        this.leaderPriority = placement.leaderPriority();
        this.store = store;
        this.view = read();
        this.learner = isLearner(view);
    }

    void measure(Meters meters) {
        meters.flag("etcd_server_is_learner", "Whether this member is a learner.", this::isLearner);
        meters.gauge(
                "metastore_leader_priority",
                "The leader priority of this member.",
                this::leaderPriority);
    }

    /** Reads the applied member list again. */
    void refresh() {
        MemberView applied = read();
        learner = isLearner(applied);
        view = applied;
    }

    private boolean isLearner(MemberView list) {
        return list.members().stream()
                .anyMatch(member -> member.getID() == self() && member.getIsLearner());
    }

    /** Notes which members the alarm CORRUPT names. Apply thread. */
    public void alarmsChanged(List<AlarmMember> raised) {
        corruptMembers =
                raised.stream()
                        .filter(alarm -> alarm.getAlarm() == AlarmType.CORRUPT)
                        .map(AlarmMember::getMemberID)
                        .toList();
        // The alarm of a removed member is cleared, but its data stays wrong until it stops.
        corrupt = corruptMembers.contains(self()) || (corrupt && isRemoved());
    }

    /** The ids of the members that the alarm CORRUPT names. */
    public List<Long> corruptMembers() {
        return corruptMembers;
    }

    /** Whether the alarm CORRUPT names this member, or did so when it was removed. */
    public boolean isCorrupt() {
        return corrupt;
    }

    /** The voters that may take over the lead. */
    List<Member> soundVoters() {
        return voters().stream().filter(voter -> !corruptMembers.contains(voter.getID())).toList();
    }

    private MemberView read() {
        MemberView applied = store.view(self());
        return applied.members().isEmpty()
                ? new MemberView(identity.bootstrapMembers(), false)
                : applied;
    }

    /** The id of this member. */
    public long self() {
        return identity.memberId();
    }

    /** All members, ascending by id. */
    public List<Member> members() {
        return view.members();
    }

    public Optional<Member> member(long id) {
        return members().stream().filter(member -> member.getID() == id).findFirst();
    }

    List<Member> voters() {
        return members().stream().filter(member -> !member.getIsLearner()).toList();
    }

    /** All members except this one. */
    public List<Member> others() {
        return members().stream().filter(member -> member.getID() != self()).toList();
    }

    /** Whether this member is a learner. */
    public boolean isLearner() {
        return learner;
    }

    /** Whether this member is a learner that serves only its status and local reads. */
    public boolean isRestrictedLearner() {
        return learner && !placement.learnerServesClients();
    }

    /** The present leader priority of this member. */
    public int leaderPriority() {
        return leaderPriority;
    }

    public void setLeaderPriority(int priority) {
        leaderPriority = priority;
    }

    /** Whether this member has been removed from the list for good. */
    public boolean isRemoved() {
        return view.removed();
    }

    /** Whether a member has been removed from the list for good; reads the applied state. */
    public boolean isRemoved(long id) {
        return store.view(id).removed();
    }

    /** The last automatic repair; reads the applied state. */
    public LastReplacement lastReplacement() {
        return store.lastReplacement();
    }

    public long clusterId() {
        return identity.clusterId();
    }

    /**
     * Whether this member has applied everything that was in the log when it started. Until then
     * the list may be an old one.
     */
    public boolean isCurrent() {
        return current;
    }

    void becameCurrent() {
        current = true;
    }

    /**
     * Describes the cluster to another process. Only applied members count: the list that this
     * member was started with may have changed since.
     */
    public ClusterResponse describe() {
        return ClusterResponse.newBuilder()
                .setClusterId(identity.clusterId())
                .addAllMembers(store.members())
                .build();
    }
}
