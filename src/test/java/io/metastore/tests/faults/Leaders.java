package io.metastore.tests.faults;

import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.http.Http;
import java.time.Duration;

/** Chooses the leader of a cluster. */
final class Leaders {
    private static final Duration WAIT_MAX = Duration.ofSeconds(15);

    private Leaders() {}

    /** Waits until all members are well, and this one leads. */
    static void appoint(Cluster cluster, Member member) {
        Await.until(
                "all are well",
                WAIT_MAX,
                () -> cluster.members().stream().allMatch(Leaders::isWell));
        hand(cluster, member);
    }

    /** Waits until this member leads, however the others are. */
    static void hand(Cluster cluster, Member member) {
        Await.until(
                member.name() + " leads",
                WAIT_MAX,
                () -> {
                    try {
                        move(cluster.leader(), member);
                    } catch (StatusRuntimeException leaderHasChanged) {
                        return false;
                    }
                    return cluster.leader() == member;
                });
    }

    /** Makes one attempt. */
    static void move(Member from, Member to) {
        var move = MoveLeaderRequest.newBuilder().setTargetID(to.client().memberId()).build();
        var _ = from.client().maintenance().moveLeader(move);
    }

    private static boolean isWell(Member member) {
        return new Http(member).get("/readyz").statusCode() == 200
                && member.client().status().getErrorsCount() == 0;
    }
}
