package io.metastore.tests.lease;

import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Dump;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tens of thousands of leases do not delay other requests. A client keeps putting values while the
 * leases are granted, outlive their leader and expire. {@code -De2e.leases=N} sets their number.
 */
@OnCluster(members = 3, products = Product.METASTORE, storages = Storage.MIXED)
@Tag("long")
final class ManyLeasesIT {
    private static final int LEASES = Integer.getInteger("e2e.leases", 20_000);
    private static final int PUTS_EACH_PHASE = 20;
    private static final int IN_FLIGHT = 500;

    /** Long enough that most leases still exist when the last one is granted. */
    private static final long TTL_SECONDS = 10L + LEASES / 5_000;

    private static final Duration PHASE_MAX = Duration.ofSeconds(180);
    private static final Duration ATTEMPT = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final AtomicInteger granted = new AtomicInteger();
    private volatile int puts;
    private volatile boolean stopped;

    ManyLeasesIT(Launcher launcher) {
        this.cluster = launcher.startOnce();
    }

    @Test
    void puts_go_on_while_leases_are_granted_change_their_leader_and_end() {
        Client client = cluster.followers().get(0).client();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(this::write);
        try {
            CompletableFuture<Void> granter = CompletableFuture.runAsync(() -> grantAll(client));
            goesOnUntil("all are granted", granted::get, LEASES);
            granter.join();
            assertThat(Dump.leases(client)).isNotEmpty();

            cluster.leader().kill();
            awaitPuts(PUTS_EACH_PHASE);
            cluster.start();
            goesOnUntil("all have ended", () -> LEASES - Dump.leases(client).size(), LEASES);
        } finally {
            stopped = true;
            writer.join();
        }
    }

    /** There must be puts meanwhile. */
    private void goesOnUntil(String what, Count count, int goal) {
        int putsBefore = puts;
        Await.until(what, PHASE_MAX, () -> count.now() >= goal);
        assertThat(puts - putsBefore).as("puts until " + what).isPositive();
    }

    private interface Count {
        int now();
    }

    private void awaitPuts(int count) {
        int goal = puts + count;
        Await.until(count + " puts", Duration.ofSeconds(20), () -> puts >= goal);
    }

    private void grantAll(Client client) {
        Semaphore room = new Semaphore(IN_FLIGHT);
        LeaseGrpc.LeaseFutureStub lease = LeaseGrpc.newFutureStub(client.channel());
        for (int i = 0; i < LEASES; i++) {
            room.acquireUninterruptibly();
            lease.leaseGrant(grant(TTL_SECONDS))
                    .addListener(
                            () -> {
                                granted.incrementAndGet();
                                room.release();
                            },
                            MoreExecutors.directExecutor());
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    private void write() {
        int at = 0;
        for (int i = 0; !stopped; i++) {
            Client client = cluster.member(at % cluster.members().size()).client();
            try {
                client.withDeadline(ATTEMPT).kv().put(put("many-leases", "v" + i));
                puts++;
            } catch (StatusRuntimeException e) {
                // There is no leader at the moment, or this member does not run.
                at++;
                client.reconnect();
                Await.pause(Duration.ofMillis(20));
            }
        }
    }
}
