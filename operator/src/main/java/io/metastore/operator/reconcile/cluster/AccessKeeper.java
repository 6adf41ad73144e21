package io.metastore.operator.reconcile.cluster;

import io.metastore.operator.api.AuthSpec;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.ManagedAccess;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberCalls;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Keeps the users and roles of clusters as specified. */
@ApplicationScoped
public class AccessKeeper {
    /** Time between two looks at the same specification, which also correct manual changes. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final MemberCalls calls;
    private final Looks looks;

    AccessKeeper(MemberCalls calls, Clock clock) {
        this.calls = calls;
        this.looks = new Looks(PAUSE, clock);
    }

    /** What is listed, and what has left the list but may still exist. Empty without users. */
    static Optional<ManagedAccess> managed(MetaStoreCluster cluster) {
        ManagedAccess before =
                Optional.ofNullable(cluster.getStatus())
                        .map(ClusterStatus::managedAccess)
                        .orElse(ManagedAccess.NONE);
        return Optional.ofNullable(cluster.getSpec().auth()).map(before::and);
    }

    /** Returns what the operator manages afterwards. */
    Optional<ManagedAccess> keep(MetaStoreCluster cluster, MemberAddress member) {
        AuthSpec auth = cluster.getSpec().auth();
        if (auth == null || !looks.areDue(cluster)) {
            return managed(cluster);
        }
        calls.secure(member, auth, managed(cluster).orElseThrow());
        looks.succeeded(cluster);
        return Optional.of(ManagedAccess.NONE.and(auth));
    }
}
