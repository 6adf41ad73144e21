package io.metastore.node.raftkv;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberListResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.api.raftkv.GetClusterStatusResponse;
import io.metastore.api.raftkv.GetNodeInfoResponse;
import io.metastore.api.raftkv.GetNodeInfoResponse.Role;
import io.metastore.api.raftkv.Node;
import io.metastore.node.access.Caller;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.membership.ClusterService;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Describes the cluster and this member, as far as this member knows. Any thread. */
public final class NodeFacts {
    private final ClusterService cluster;
    private final MaintenanceService maintenance;

    public NodeFacts(ClusterService cluster, MaintenanceService maintenance) {
        this.cluster = cluster;
        this.maintenance = maintenance;
    }

    CompletionStage<GetClusterStatusResponse> clusterStatus(Caller caller) {
        return members(caller)
                .thenCombine(status(caller), (members, status) -> clusterStatus(members, status));
    }

    CompletionStage<GetNodeInfoResponse> nodeInfo(Caller caller) {
        return cluster.knownMembers(caller)
                .thenCombine(status(caller), (members, status) -> nodeInfo(members, status));
    }

    private CompletionStage<MemberListResponse> members(Caller caller) {
        return cluster.memberList(MemberListRequest.getDefaultInstance(), caller);
    }

    private CompletionStage<StatusResponse> status(Caller caller) {
        return maintenance.status(StatusRequest.getDefaultInstance(), caller);
    }

    private static GetClusterStatusResponse clusterStatus(
            MemberListResponse members, StatusResponse status) {
        GetClusterStatusResponse.Builder response =
                GetClusterStatusResponse.newBuilder()
                        .setClusterId(status.getHeader().getClusterId())
                        .setLeaderId(status.getLeader())
                        .setTerm(status.getRaftTerm())
                        .setRevision(status.getHeader().getRevision());
        for (Member member : members.getMembersList()) {
            response.addNodes(
                    Node.newBuilder()
                            .setId(member.getID())
                            .setName(member.getName())
                            .addAllPeerUrls(member.getPeerURLsList())
                            .addAllClientUrls(member.getClientURLsList())
                            .setIsLearner(member.getIsLearner()));
        }
        return response.build();
    }

    private static GetNodeInfoResponse nodeInfo(List<Member> members, StatusResponse status) {
        long self = status.getHeader().getMemberId();
        String name =
                members.stream()
                        .filter(member -> member.getID() == self)
                        .map(Member::getName)
                        .findAny()
                        .orElse("");
        return GetNodeInfoResponse.newBuilder()
                .setId(self)
                .setName(name)
                .setRole(role(status))
                .setTerm(status.getRaftTerm())
                .setCommittedIndex(status.getRaftIndex())
                .setAppliedIndex(status.getRaftAppliedIndex())
                .setRevision(status.getHeader().getRevision())
                .setDbSizeBytes(status.getDbSize())
                .setVersion(status.getVersion())
                .addAllErrors(status.getErrorsList())
                .build();
    }

    private static Role role(StatusResponse status) {
        if (status.getIsLearner()) {
            return Role.LEARNER;
        }
        return status.getLeader() == status.getHeader().getMemberId() ? Role.LEADER : Role.FOLLOWER;
    }
}
