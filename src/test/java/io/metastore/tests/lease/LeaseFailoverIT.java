package io.metastore.tests.lease;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.timeToLive;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Stream;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The leader is killed while there are leases. None of them expires early or starts over. The real
 * etcd restarts the TTL of every lease in this case.
 */
@OnCluster(members = 3, products = Product.METASTORE, storages = Storage.MIXED)
@Tag("tenant-long")
@Tag("real-time")
final class LeaseFailoverIT {
    private static final long TTL_SECONDS = 8;
    private static final Duration TTL = Duration.ofSeconds(TTL_SECONDS);

    /** The seconds that a lease has left when the leader is killed. */
    private static final long AT_KILL = TTL_SECONDS - 3;

    private static final Duration RENEW_EVERY = Duration.ofMillis(500);
    private static final Duration ATTEMPT = Duration.ofSeconds(1);
    private static final Duration ELECTION_MAX = Duration.ofSeconds(15);

    private final Cluster cluster;

    LeaseFailoverIT(Launcher launcher) {
        this.cluster = launcher.startOnce();
    }

    @AfterEach
    void restart() {
        cluster.start();
    }

    @Test
    void a_lease_neither_ends_early_nor_starts_over() {
        Member leader = cluster.leader();
        Client client = cluster.followers().get(0).client();
        long called = System.nanoTime();
        long lease = Await.answer(() -> client.lease().leaseGrant(grant(TTL_SECONDS))).getID();
        assertThat(isAttached(client, lease)).isTrue();
        Await.until("some time has passed", TTL, () -> secondsLeft(client, lease) <= AT_KILL);
        // The log contains the time, so this entry advances the lease clock.
        Await.answer(() -> client.kv().put(put("failover/now", "v")));

        leader.kill();
        Await.until(
                "a new leader",
                ELECTION_MAX,
                () -> client.isWritten(ATTEMPT, "failover/written", "v"));
        assertThat(secondsLeft(client, lease)).isLessThanOrEqualTo(AT_KILL);

        Await.until("the lease ends", TTL.plus(ELECTION_MAX), () -> !isThere(client));
        assertThat(Duration.ofNanos(System.nanoTime() - called)).isGreaterThanOrEqualTo(TTL);
    }

    /** Negative when the lease has ended. */
    private static long secondsLeft(Client client, long lease) {
        return Await.answer(() -> client.lease().leaseTimeToLive(timeToLive(lease))).getTTL();
    }

    @Test
    void a_lease_that_is_kept_alive_outlives_its_leader() {
        Await.once("a lease was renewed in time", this::isKeptAlive);
    }

    /** Returns false if a renewal was late. */
    private boolean isKeptAlive() {
        cluster.start();
        Member leader = cluster.leader();
        Client client = cluster.followers().get(0).client();
        long renewed = System.nanoTime();
        long lease = Await.answer(() -> client.lease().leaseGrant(grant(TTL_SECONDS))).getID();
        if (!isAttached(client, lease)) {
            return false;
        }
        leader.kill();

        long end = System.nanoTime() + TTL.plus(RENEW_EVERY).toNanos();
        while (System.nanoTime() - end < 0) {
            long sent = System.nanoTime();
            Optional<LeaseKeepAliveResponse> kept = keepAlive(client, lease);
            if (System.nanoTime() - renewed >= TTL.toNanos()) {
                return false;
            }
            kept.ifPresent(answer -> assertThat(answer.getTTL()).isEqualTo(TTL_SECONDS));
            renewed = kept.isPresent() ? sent : renewed;
            Await.pause(RENEW_EVERY);
        }
        boolean isThere = isThere(client);
        if (System.nanoTime() - renewed >= TTL.toNanos()) {
            return false;
        }
        assertThat(isThere).isTrue();
        return true;
    }

    /** Gives the lease a key. Returns false if the lease has ended before. */
    private static boolean isAttached(Client client, long lease) {
        try {
            Await.answer(() -> client.kv().put(put("failover/ends", "v", lease)));
            return true;
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
            return false;
        }
    }

    private static Optional<LeaseKeepAliveResponse> keepAlive(Client client, long lease) {
        try (Stream<LeaseKeepAliveRequest, LeaseKeepAliveResponse> stream = client.keepAlive()) {
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            return stream.next(ATTEMPT);
        }
    }

    private static boolean isThere(Client client) {
        return Await.answer(() -> client.kv().range(get("failover/ends"))).getCount() > 0;
    }
}
