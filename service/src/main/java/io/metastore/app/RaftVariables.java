package io.metastore.app;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.node.Node;
import io.metastore.node.membership.MemberReport;
import io.metastore.raft.ConsensusStatus;
import io.metastore.raft.Role;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** The variable {@code raft.status} of {@code /debug/vars}, in etcd's words. Any thread. */
final class RaftVariables {
    private RaftVariables() {}

    static JsonObject of(Node node) {
        ConsensusStatus status = node.consensusStatus();
        return new JsonObject()
                .put("id", Long.toHexString(node.identity().memberId()))
                .put("term", status.term())
                .put("commit", status.committedIndex())
                .put("lead", Long.toHexString(status.leaderId()))
                .put("raftState", state(status.role()))
                .put("applied", status.appliedIndex())
                .put(
                        "progress",
                        status.role() == Role.LEADER ? progress(node, status) : new JsonObject());
    }

    private static String state(Role role) {
        return switch (role) {
            case LEADER -> "StateLeader";
            case CANDIDATE -> "StateCandidate";
            case FOLLOWER, LEARNER, STOPPED -> "StateFollower";
        };
    }

    /** Of the others, the leader knows what they last said they had applied. */
    private static JsonObject progress(Node node, ConsensusStatus status) {
        var all = new JsonObject();
        all.put(Long.toHexString(node.identity().memberId()), member(status.lastLogIndex(), true));
        for (Member other : node.cluster().others()) {
            Optional<MemberReport> report = node.membership().report(other.getID());
            long match =
                    report.map(known -> status.committedIndex() - known.entriesBehind()).orElse(0L);
            all.put(Long.toHexString(other.getID()), member(match, report.isPresent()));
        }
        return all;
    }

    private static JsonObject member(long match, boolean responds) {
        String state = responds ? "StateReplicate" : "StateProbe";
        return new JsonObject().put("match", match).put("next", match + 1).put("state", state);
    }
}
