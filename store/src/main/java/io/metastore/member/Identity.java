package io.metastore.member;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.command.ClusterBootstrap;
import io.metastore.command.DataOwner;
import io.metastore.level.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The ids and addresses of this member, and the initial members of its cluster.
 *
 * @param memberId never 0
 * @param name the name of this member, as in {@code --name}
 * @param clientUrls the client URLs that this member advertises
 * @param bootstrapMembers the initial members of the cluster, including this one. If this member
 *     joined a running cluster: the members at that time
 * @param joined whether this member joined a running cluster
 * @param initialLevel the highest level of the program with which this member founded its cluster;
 *     0 if it joined
 */
public record Identity(
        long clusterId,
        long memberId,
        String name,
        List<String> clientUrls,
        List<Member> bootstrapMembers,
        boolean joined,
        int initialLevel) {
    public Identity {
        clientUrls = List.copyOf(clientUrls);
        bootstrapMembers = List.copyOf(bootstrapMembers);
    }

    /** The identity of an initial member of a cluster that begins now. */
    public Identity(
            long clusterId,
            long memberId,
            String name,
            List<String> clientUrls,
            List<Member> bootstrapMembers) {
        this(
                clusterId,
                memberId,
                name,
                clientUrls,
                bootstrapMembers,
                false,
                Level.HIGHEST.number());
    }

    /**
     * Derives the ids of a new cluster and of its member {@code name}.
     *
     * @param peerUrls the peer URLs of each initial member, by name
     */
    public static Identity derive(
            String name,
            List<String> clientUrls,
            Map<String, List<String>> peerUrls,
            String clusterToken) {
        List<Member> members = new ArrayList<>();
        for (var entry : peerUrls.entrySet()) {
            List<String> urls = entry.getValue();
            members.add(
                    Member.newBuilder()
                            .setID(MemberIds.memberId(urls, clusterToken))
                            .setName(entry.getKey())
                            .addAllPeerURLs(urls.stream().sorted().toList())
                            .build());
        }
        long clusterId = MemberIds.clusterId(members.stream().map(Member::getID).toList());
        long memberId =
                members.stream()
                        .filter(member -> member.getName().equals(name))
                        .mapToLong(Member::getID)
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new IllegalArgumentException(
                                                "member " + name + " is not in " + peerUrls));
        return new Identity(clusterId, memberId, name, clientUrls, members);
    }

    /** The identity of a member that restarts with an existing data directory. */
    public static Identity of(DataOwner owner, String name, List<String> clientUrls) {
        return new Identity(
                owner.getCluster().getClusterId(),
                owner.getMemberId(),
                name,
                clientUrls,
                owner.getCluster().getMembersList(),
                owner.getJoined(),
                owner.getInitialLevel());
    }

    /** What a new data directory stores of this identity. */
    public DataOwner owner() {
        return DataOwner.newBuilder()
                .setMemberId(memberId)
                .setJoined(joined)
                .setInitialLevel(initialLevel)
                .setLayout(Level.OLDEST.number())
                .setCluster(
                        ClusterBootstrap.newBuilder()
                                .setClusterId(clusterId)
                                .addAllMembers(bootstrapMembers))
                .build();
    }
}
