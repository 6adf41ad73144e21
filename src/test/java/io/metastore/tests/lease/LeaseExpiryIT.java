package io.metastore.tests.lease;

import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.op;
import static io.metastore.tests.client.Requests.prefix;
import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.revoke;
import static io.metastore.tests.client.Requests.timeToLive;
import static io.metastore.tests.client.Requests.watchPrefix;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Stream;
import io.metastore.tests.client.WatchStream;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leases expire neither early nor much too late, and not while they are renewed. */
@OnCluster(storages = {Storage.MEMORY, Storage.MIXED})
@Tag("tenant-long")
@Tag("real-time")
final class LeaseExpiryIT {
    private static final long TTL_SECONDS = 2;

    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofMillis(300);

    private final Cluster cluster;
    private final Client client;

    /** The election timeout, which decides the shortest time to live, is that of the product. */
    LeaseExpiryIT(Launcher launcher) {
        this.cluster = launcher.startOnce();
        this.client = cluster.client();
    }

    /** On a busy machine, a lease may end before it has its keys. */
    private long leaseWith(String... keys) {
        while (true) {
            long lease = client.lease().leaseGrant(grant(TTL_SECONDS)).getID();
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (String key : keys) {
                puts.addSuccess(op(put(key, "v", lease)));
            }
            try {
                var unused = client.kv().txn(puts.build());
                return lease;
            } catch (StatusRuntimeException e) {
                assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
            }
        }
    }

    @Test
    void short_times_are_raised_to_the_minimum() {
        assertThat(client.lease().leaseGrant(grant(0)).getTTL()).isEqualTo(TTL_SECONDS);
    }

    @Test
    void keys_go_together_when_time_is_up_and_not_before() {
        try (WatchStream watch = client.watch()) {
            watch.create(watchPrefix("expiry/a/").build());
            long before = System.nanoTime();
            long lease = leaseWith("expiry/a/2", "expiry/a/1");
            watch.events(2);
            WatchResponse expired = watch.next();
            Duration lived = Duration.ofNanos(System.nanoTime() - before);
            assertThat(lived).isGreaterThanOrEqualTo(Duration.ofSeconds(TTL_SECONDS));
            assertThat(expired.getEventsList())
                    .extracting(event -> event.getKv().getKey().toStringUtf8())
                    .containsExactly("expiry/a/1", "expiry/a/2");
            assertThat(expired.getEventsList())
                    .allMatch(event -> event.getType() == EventType.DELETE);
            assertThat(expired.getEvents(0).getKv().getModRevision())
                    .isEqualTo(expired.getEvents(1).getKv().getModRevision());
            assertThat(client.lease().leaseTimeToLive(timeToLive(lease)).getTTL()).isEqualTo(-1);
        }
    }

    @Test
    void keep_alives_through_every_member_hold_a_lease() {
        // The first call of its kind takes long in a new JVM.
        long first = leaseWith("expiry/first");
        cluster.members().forEach(member -> keptAlive(member.client(), first));

        Await.once("a lease was renewed in time", this::isHeld);
    }

    /** Returns false if a renewal was late. */
    private boolean isHeld() {
        long renewed = System.nanoTime();
        long lease = leaseWith("expiry/b/1");
        long end = renewed + TimeUnit.SECONDS.toNanos(2 * TTL_SECONDS + 1);
        for (int i = 0; System.nanoTime() - end < 0; i++) {
            long sent = System.nanoTime();
            Client through = cluster.member(i % cluster.members().size()).client();
            Optional<Long> secondsLeft = keptAlive(through, lease);
            if (secondsLeft.isEmpty()) {
                return false;
            }
            long keys = client.kv().range(prefix("expiry/b/").build()).getCount();
            if (System.nanoTime() - renewed >= TimeUnit.SECONDS.toNanos(TTL_SECONDS)) {
                return false;
            }
            assertThat(secondsLeft).contains((long) TTL_SECONDS);
            assertThat(keys).isEqualTo(1);
            renewed = sent;
            Await.pause(KEEP_ALIVE_INTERVAL);
        }
        client.lease().leaseRevoke(revoke(lease));
        return true;
    }

    /** Empty if the machine was so busy that the member had no leader. */
    private static Optional<Long> keptAlive(Client through, long lease) {
        try (Stream<LeaseKeepAliveRequest, LeaseKeepAliveResponse> stream = through.keepAlive()) {
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            Optional<Long> left =
                    stream.next(Duration.ofMinutes(1)).map(LeaseKeepAliveResponse::getTTL);
            if (left.isEmpty()) {
                assertThat(stream.end().getDescription()).isEqualTo("etcdserver: no leader");
            }
            return left;
        }
    }

    @Test
    void answers_come_in_order_and_an_unknown_lease_has_no_time_left() {
        long lease = client.lease().leaseGrant(grant(100)).getID();
        try (Stream<LeaseKeepAliveRequest, LeaseKeepAliveResponse> stream = client.keepAlive()) {
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(4711).build());
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            LeaseKeepAliveResponse unknown = stream.next();
            assertThat(unknown.getID()).isEqualTo(4711);
            assertThat(unknown.getTTL()).isZero();
            LeaseKeepAliveResponse known = stream.next();
            assertThat(known.getID()).isEqualTo(lease);
            assertThat(known.getTTL()).isEqualTo(100);
        }
    }
}
