package io.metastore.tests.faults;

import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A machine between the members forgets all connections without a word. A quiet machine needs seven
 * seconds to write again. etcd needs more than twenty.
 */
@OnCluster(members = 3, products = Product.METASTORE, storages = Storage.MIXED)
@Tag("real-time")
final class LostConnectionsIT {
    private static final Duration BACK_MAX = Duration.ofSeconds(40);
    private static final Duration ATTEMPT = Duration.ofSeconds(1);

    private final Cluster cluster;

    LostConnectionsIT(Launcher launcher) {
        this.cluster = launcher.startOnceInNetwork();
    }

    @Test
    void every_member_writes_again_over_new_connections() {
        cluster.members()
                .forEach(
                        member ->
                                Await.until(
                                        "a write before",
                                        BACK_MAX,
                                        () -> member.client().isWritten(ATTEMPT, "k", "before")));

        cluster.network().loseConnections();

        cluster.members()
                .forEach(
                        member ->
                                Await.until(
                                        "a write after",
                                        BACK_MAX,
                                        () -> member.client().isWritten(ATTEMPT, "k", "after")));
    }
}
