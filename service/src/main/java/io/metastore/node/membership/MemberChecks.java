package io.metastore.node.membership;

import io.metastore.address.PeerAddress;
import io.metastore.address.UrlHosts;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.node.runtime.RejectedException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Rejects, by etcd's rules, changes of the member list that could cost the cluster its majority.
 * Any thread.
 */
final class MemberChecks {
    private final ClusterView cluster;
    private final PeerHealth health;
    private final LongPredicate diskStalls;
    private final ReconfigurationRules rules;

    MemberChecks(
            ClusterView cluster,
            PeerHealth health,
            LongPredicate diskStalls,
            ReconfigurationRules rules) {
        this.diskStalls = diskStalls;
        this.cluster = cluster;
        this.health = health;
        this.rules = rules;
    }

    int learnersMax() {
        return rules.learnersMax();
    }

    /**
     * Rejects a new member, learner or not, unless the healthy voters would still be a majority
     * with one voter more. A cluster of one may always grow.
     */
    void addition(boolean learner) {
        if (!rules.strict()) {
            return;
        }
        List<Member> voters = cluster.voters();
        if (!learner && !StartedMembers.allowAddition(voters)) {
            throw EtcdError.MEMBER_NOT_ENOUGH_STARTED.exception();
        }
        if (voters.size() > 1 && !StartedMembers.isMajority(healthy(voters), voters.size() + 1)) {
            throw EtcdError.UNHEALTHY.exception();
        }
    }

    /** Rejects a new member that could not connect to this one. */
    void reach(List<String> peerUrls) {
        boolean local = peerUrls.stream().anyMatch(MemberChecks::isLoopback);
        boolean reached =
                switch (rules.peerPort()) {
                    case OPEN -> true;
                    case LOCAL -> local;
                    // If it has others, a proxy leads them here.
                    case CLOSED -> cluster.voters().size() > 1;
                };
        if (rules.strict() && !reached) {
            throw new RejectedException(
                    "the new member could not connect, because this one listens for members only on its own machine. Restart it with --listen-peer-urls, and make sure that its peer URL leads there (docs/running/members.md)");
        }
        List<String> own =
                cluster.member(cluster.self())
                        .map(Member::getPeerURLsList)
                        .map(List::copyOf)
                        .orElse(List.of());
        if (rules.strict()
                && !local
                && !own.isEmpty()
                && own.stream().allMatch(MemberChecks::isLoopback)) {
            throw new RejectedException(
                    "the new member would look for this one at %s, on its own machine. First run metastore member update %x --peer-urls URL, with the address at which this one listens"
                            .formatted(own.get(0), cluster.self()));
        }
    }

    private static boolean isLoopback(String url) {
        return UrlHosts.isLoopback(UrlHosts.host(URI.create(url)));
    }

    /**
     * Rejects the removal of a voter without which the rest would have no healthy majority.
     * Learners, and members that are down, may always be removed.
     */
    void removal(long id) {
        if (!rules.strict()) {
            return;
        }
        Optional<Member> member = cluster.member(id);
        if (member.isPresent() && member.get().getIsLearner()) {
            return;
        }
        List<Member> voters = cluster.voters();
        if (!StartedMembers.allowRemoval(voters, id)) {
            throw EtcdError.MEMBER_NOT_ENOUGH_STARTED.exception();
        }
        boolean down = id != cluster.self() && !health.isActive(id);
        // A member whose disk stalls is not among the healthy ones.
        long remaining = healthy(voters) - (diskStalls.test(id) ? 0 : 1);
        if (!down && !StartedMembers.isMajority(remaining, voters.size() - 1)) {
            throw EtcdError.UNHEALTHY.exception();
        }
    }

    /**
     * Rejects peer URLs that all need TLS while another member has no certificates: as the leader,
     * it could not reach this one.
     */
    void update(long id, List<String> peerUrls) {
        if (rules.strict()
                && cluster.member(id).isPresent()
                && peerUrls.stream().map(PeerAddress::of).allMatch(PeerAddress::secure)
                && cluster.members().stream()
                        .map(Member::getID)
                        .anyMatch(other -> other != id && health.lacksPeerCertificates(other))) {
            throw EtcdError.PEERS_WITHOUT_TLS.exception();
        }
    }

    private long healthy(List<Member> voters) {
        return voters.stream()
                .filter(voter -> voter.getID() == cluster.self() || health.isHealthy(voter.getID()))
                .filter(voter -> !diskStalls.test(voter.getID()))
                .count();
    }
}
