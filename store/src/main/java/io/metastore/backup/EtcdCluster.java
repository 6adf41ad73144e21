package io.metastore.backup;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.bbolt.BoltBucket;
import io.metastore.bbolt.BoltReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a snapshot of etcd says of its cluster.
 *
 * @param voters those that have started at least once, by name
 */
public record EtcdCluster(List<Member> voters) {
    static Optional<EtcdCluster> of(BoltReader database) {
        // etcd keeps its version in this bucket, and MetaStore leaves it empty.
        BoltBucket cluster = database.bucket(Buckets.CLUSTER);
        if (cluster == null || !cluster.rows().next()) {
            return Optional.empty();
        }
        List<Member> members = new ArrayList<>();
        database.visit(
                Buckets.MEMBERS, (id, json) -> MemberJson.parse(json).ifPresent(members::add));
        return Optional.of(
                new EtcdCluster(
                        members.stream()
                                .filter(
                                        member ->
                                                !member.getIsLearner()
                                                        && !member.getName().isEmpty())
                                .sorted(Comparator.comparing(Member::getName))
                                .toList()));
    }
}
