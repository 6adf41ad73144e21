package io.metastore.operator.reconcile.cluster;

import io.metastore.operator.api.AuthSpec;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberCalls;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;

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

    /** Does nothing for clusters without authentication. */
    void keep(MetaStoreCluster cluster, MemberAddress member) {
        AuthSpec auth = cluster.getSpec().auth();
        if (auth != null && looks.areDue(cluster)) {
            calls.secure(member, auth);
            looks.succeeded(cluster);
        }
    }
}
