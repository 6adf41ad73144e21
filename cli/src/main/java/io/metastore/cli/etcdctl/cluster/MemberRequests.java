package io.metastore.cli.etcdctl.cluster;

import io.metastore.api.etcdserverpb.ClusterGrpc.ClusterBlockingStub;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.api.etcdserverpb.ResponseHeader;
import java.util.List;
import java.util.StringJoiner;

/**
 * What the command {@code member} does, under both names of the program.
 *
 * @param likeEtcdctl whether messages pad IDs, and repeat peer URLs as the user has written them
 */
record MemberRequests(ClusterBlockingStub stub, boolean likeEtcdctl) {
    MembersAnswer list(boolean linearizable) {
        var response =
                stub.memberList(
                        MemberListRequest.newBuilder().setLinearizable(linearizable).build());
        return new MembersAnswer(response, response.getHeader(), response.getMembersList(), "");
    }

    /** The message has the environment variables for starting the new member. */
    MembersAnswer add(String name, List<String> peerUrls, boolean learner) {
        var request = MemberAddRequest.newBuilder().addAllPeerURLs(peerUrls).setIsLearner(learner);
        var response = stub.memberAdd(request.build());
        Member added = response.getMember();
        var cluster = new StringJoiner(",");
        for (Member member : response.getMembersList()) {
            String known = member.getID() == added.getID() ? name : member.getName();
            member.getPeerURLsList().forEach(url -> cluster.add(known + "=" + url));
        }
        String how = added.getIsLearner() ? "added as learner to" : "added to";
        String text =
                """
                %s

                ETCD_NAME="%s"
                ETCD_INITIAL_CLUSTER="%s"
                ETCD_INITIAL_ADVERTISE_PEER_URLS="%s"
                ETCD_INITIAL_CLUSTER_STATE="existing\""""
                        .formatted(
                                changed(added.getID(), how, response.getHeader()),
                                name,
                                cluster,
                                String.join(",", likeEtcdctl ? peerUrls : added.getPeerURLsList()));
        return new MembersAnswer(response, response.getHeader(), response.getMembersList(), text);
    }

    MembersAnswer promote(long id) {
        var response = stub.memberPromote(MemberPromoteRequest.newBuilder().setID(id).build());
        String text = changed(id, "promoted in", response.getHeader());
        return new MembersAnswer(response, response.getHeader(), response.getMembersList(), text);
    }

    MembersAnswer remove(long id) {
        var response = stub.memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());
        String text = changed(id, "removed from", response.getHeader());
        return new MembersAnswer(response, response.getHeader(), response.getMembersList(), text);
    }

    MembersAnswer update(long id, List<String> peerUrls) {
        var request = MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(peerUrls).build();
        var response = stub.memberUpdate(request);
        String text = changed(id, "updated in", response.getHeader());
        return new MembersAnswer(response, response.getHeader(), response.getMembersList(), text);
    }

    private String changed(long id, String how, ResponseHeader header) {
        return (likeEtcdctl ? "Member %16x %s cluster %16x" : "Member %x %s cluster %x")
                .formatted(id, how, header.getClusterId());
    }
}
