package io.metastore.tests.process;

import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.watchPrefix;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.WatchStream;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that is asked to stop sends its clients to the others first. */
@OnCluster(members = 3, products = Product.METASTORE, storages = Storage.MEMORY)
@Tag("operations")
final class StopIT {
    private static final int WRITERS = 4;
    private static final int WRITES = 50;
    private static final Duration WRITES_MAX = Duration.ofSeconds(60);

    private final Launcher launcher;
    private final AtomicInteger written = new AtomicInteger();
    private volatile boolean enough;

    StopIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void no_client_that_tries_twice_notices_that_the_leader_stops() {
        try (Cluster cluster = launcher.steady().start()) {
            Member leader = cluster.leader();
            List<Member> order = new ArrayList<>(List.of(leader));
            order.addAll(cluster.followers());
            var writers = new ArrayList<CompletableFuture<Void>>();
            for (int i = 0; i < WRITERS; i++) {
                String key = "writer" + i;
                writers.add(CompletableFuture.runAsync(() -> write(order, key)));
            }
            try (WatchStream watch = leader.client().watch()) {
                watch.create(watchPrefix("nothing").build());
                awaitWrites();

                leader.stop();

                assertThat(leader.awaitExit()).isZero();
                assertThat(watch.end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            }
            awaitWrites();
            enough = true;
            writers.forEach(CompletableFuture::join);
        }
    }

    private void awaitWrites() {
        int goal = written.get() + WRITES;
        Await.until(WRITES + " more writes", WRITES_MAX, () -> written.get() >= goal);
    }

    /** Uses the first member until that fails, and then the second one for the same write. */
    private void write(List<Member> members, String key) {
        int member = 0;
        while (!enough) {
            try {
                members.get(member).client().kv().put(put(key, "v"));
            } catch (StatusRuntimeException e) {
                member++;
                members.get(member).client().kv().put(put(key, "v"));
            }
            written.incrementAndGet();
        }
    }
}
