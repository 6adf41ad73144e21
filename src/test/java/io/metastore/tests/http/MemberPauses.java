package io.metastore.tests.http;

import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Product;
import java.time.Duration;

/**
 * How long the processes of a cluster have stood still, for {@link Await#once}. The test's own
 * process does not see this: beside other tests, the one thread that collects a member's garbage
 * gets so little of a core that the member can miss an election timeout.
 */
public final class MemberPauses {
    private static final String METRIC = "metastore_process_paused_seconds_total";

    /** A member notices a pause at its next tick. */
    private static final Duration NOTICED = Duration.ofMillis(200);

    private MemberPauses() {}

    /** The sum since their starts. It is zero for etcd, which does not tell. */
    public static Duration of(Cluster cluster) {
        if (cluster.setup().product() != Product.METASTORE) {
            return Duration.ZERO;
        }
        Await.pause(NOTICED);
        double seconds =
                cluster.members().stream()
                        .mapToDouble(member -> Http.inDefaultTenant(member).metric(METRIC))
                        .sum();
        return Duration.ofMillis(Math.round(1000 * seconds));
    }
}
