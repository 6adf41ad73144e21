package io.metastore.tests.tenant;

import static io.metastore.tests.client.Refusal.assertRefused;
import static io.metastore.tests.client.Requests.deletePrefix;
import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.op;
import static io.metastore.tests.client.Requests.prefix;
import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.watchPrefix;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status.Code;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.client.WatchStream;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.http.Http;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A tenant at each of its limits is told which one it is, and the others go on. */
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Tag("operations")
final class TenantLimitsIT {
    private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";
    private static final String LARGE = "x".repeat(100_000);
    private static final Duration MAX = Duration.ofSeconds(15);

    private final Cluster cluster;
    private final Tenants tenants;
    private final List<Client> clients = new ArrayList<>();

    TenantLimitsIT(Launcher launcher) {
        cluster = launcher.steady().startOnce();
        tenants = new Tenants(cluster.client());
    }

    @AfterEach
    void close() {
        clients.forEach(Client::close);
    }

    private Client add(String name, TenantLimits.Builder limits) {
        tenants.addOpen(name, limits);
        tenants.addOpen("beside-" + name);
        cluster.members()
                .forEach(
                        member ->
                                assertThat(new Tenants(member.client()).list())
                                        .extracting(TenantInfo::getName)
                                        .contains("beside-" + name));
        return connect(cluster.member(0), name);
    }

    private Client connect(Member member, String name) {
        Client client = member.connect(name);
        clients.add(client);
        return client;
    }

    private void set(String name, TenantLimits.Builder limits) {
        tenants.set(name, TenantSettings.newBuilder().setLimits(limits));
    }

    private void assertThatOthersGoOn(String name) {
        for (Member member : cluster.members()) {
            for (Client other : List.of(connect(member, "beside-" + name), member.client())) {
                try (WatchStream watch = other.watch()) {
                    watch.create(watchPrefix("other").build());
                    other.kv().put(put("other", LARGE));
                    assertThat(watch.events(1)).hasSize(1);
                }
                assertThat(other.kv().range(get("other")).getCount()).isEqualTo(1);
                assertThat(other.status().getErrorsList()).isEmpty();
            }
            assertThat(new Http(member).get("/health").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void a_full_tenant_stops_no_other_and_goes_on_with_a_higher_quota() {
        Client full = add("full", TenantLimits.newBuilder().setQuotaBytes(450_000));
        for (int i = 0; i < 4; i++) {
            full.kv().put(put("fill/" + i, LARGE));
        }

        assertRefused(Code.RESOURCE_EXHAUSTED, NO_SPACE, () -> full.kv().put(put("more", LARGE)));

        for (Member member : cluster.members()) {
            Client client = connect(member, "full");
            assertThat(client.kv().range(prefix("fill/").build()).getCount()).isEqualTo(4);
            assertRefused(Code.RESOURCE_EXHAUSTED, NO_SPACE, () -> client.kv().put(put("k", "v")));
            assertThat(client.status().getErrorsList())
                    .singleElement()
                    .asString()
                    .contains("NOSPACE");
        }
        assertThatOthersGoOn("full");
        set("full", TenantLimits.newBuilder().setQuotaBytes(1 << 20));
        full.kv().put(put("more", LARGE));
    }

    @Test
    void writes_far_above_the_rate_are_refused() {
        Client client = add("writer", TenantLimits.newBuilder().setWriteBytesPerSecond(100));
        client.kv().put(put("first", LARGE));

        assertRefused(
                Code.RESOURCE_EXHAUSTED,
                "metastore: the tenant exceeds its limit writes-per-second or write-bytes-per-second",
                () -> client.kv().put(put("second", "v")));

        assertThat(client.kv().range(get("second")).getCount()).isZero();
        assertThatOthersGoOn("writer");
        set("writer", TenantLimits.newBuilder().setWriteBytesPerSecond(1 << 20));
        client.kv().put(put("second", "v"));
    }

    @Test
    void writes_a_little_above_the_rate_wait_and_the_member_does_not_look_slow() {
        var http = new Http(cluster.member(0));
        String served = "etcd_server_request_duration_seconds_sum{success=\"true\",type=\"Put\"}";
        double before = http.metric(served);
        Client client = add("steady", TenantLimits.newBuilder().setWritesPerSecond(1));
        long start = System.nanoTime();

        for (int i = 0; i < 5; i++) {
            client.kv().put(put("k", "v"));
        }

        // One is the burst, and the last one need not wait for its own turn.
        double seconds = (System.nanoTime() - start) / 1e9;
        double waited = http.metric("metastore_tenant_wait_seconds_total{tenant=\"steady\"}");
        assertThat(seconds).isGreaterThan(1);
        assertThat(waited).isPositive();
        assertThat(http.metric(served) - before).isBetween(0.0, seconds - waited);
    }

    @Test
    void reads_far_above_the_rate_are_refused() {
        Client client = add("reader", TenantLimits.newBuilder().setReadBytesPerSecond(100));
        client.kv().put(put("large", LARGE));
        assertThat(client.kv().range(get("large")).getCount()).isEqualTo(1);

        assertRefused(
                Code.RESOURCE_EXHAUSTED,
                "metastore: the tenant exceeds its limit reads-per-second or read-bytes-per-second",
                () -> client.kv().range(get("large")));

        assertThat(cluster.client().inTenant("reader").kv().range(get("large")).getCount())
                .isEqualTo(1);
        assertThatOthersGoOn("reader");
    }

    @Test
    void a_watcher_too_many_is_refused_until_another_ends() {
        Client client = add("watcher", TenantLimits.newBuilder().setWatchers(1));
        try (WatchStream first = client.watch();
                WatchStream second = client.watch()) {
            long id = first.create(watchPrefix("k").build()).getWatchId();

            WatchResponse refused = second.create(watchPrefix("k").build());

            assertThat(refused.getCanceled()).isTrue();
            assertThat(refused.getCancelReason()).contains("too many watchers");
            assertThatOthersGoOn("watcher");
            first.cancel(id);
            assertThat(first.next().getCanceled()).isTrue();
            assertThat(second.create(watchPrefix("k").build()).getCanceled()).isFalse();
        }
    }

    @Test
    void the_administrator_watches_a_tenant_that_is_at_its_limits() {
        Client client = add("most", TenantLimits.newBuilder().setWatchers(1).setConnections(1));
        try (WatchStream own = client.watch();
                WatchStream agent = cluster.member(0).client().inTenant("most").watch()) {
            for (WatchStream stream : List.of(agent, own, agent)) {
                assertThat(stream.create(watchPrefix("k").build()).getCanceled()).isFalse();
            }

            assertThat(own.create(watchPrefix("k").build()).getCanceled()).isTrue();
        }
    }

    @Test
    void a_connection_too_many_is_refused_until_another_ends() {
        Client first = add("crowd", TenantLimits.newBuilder().setConnections(1));
        Client second = connect(cluster.member(0), "crowd");
        first.kv().put(put("k", "first"));

        assertRefused(
                Code.RESOURCE_EXHAUSTED,
                "metastore: the tenant exceeds its limit connections",
                () -> second.kv().put(put("k", "second")));

        first.kv().put(put("k", "still"));
        assertThatOthersGoOn("crowd");
        first.close();
        Await.until("the second client writes", MAX, () -> second.isWritten(MAX, "k", "second"));
    }

    @Test
    void a_write_that_covers_too_many_keys_is_refused() {
        Client client = add("wide", TenantLimits.newBuilder().setKeysPerWrite(3));
        List.of("k/a/1", "k/a/2", "k/a/3", "k/b").forEach(key -> client.kv().put(put(key, "v")));
        String text =
                "metastore: the ranges of this write cover more keys than the tenant's limit keys-per-write; use smaller ranges";
        TxnRequest inner = TxnRequest.newBuilder().addSuccess(op(deletePrefix("k/"))).build();
        TxnRequest nested = TxnRequest.newBuilder().addSuccess(op(inner)).build();

        assertRefused(
                Code.INVALID_ARGUMENT, text, () -> client.kv().deleteRange(deletePrefix("k/")));
        assertRefused(Code.INVALID_ARGUMENT, text, () -> client.kv().txn(nested));

        assertThat(client.kv().deleteRange(deletePrefix("k/a/")).getDeleted()).isEqualTo(3);
    }

    @Test
    void a_lease_too_many_is_refused() {
        Client client = add("lessee", TenantLimits.newBuilder().setLeases(1));
        client.lease().leaseGrant(grant(3600));

        assertRefused(
                Code.UNKNOWN,
                "etcdserver: too many requests",
                () -> client.lease().leaseGrant(grant(3600)));

        assertThat(
                        connect(cluster.member(0), "beside-lessee")
                                .lease()
                                .leaseGrant(grant(3600))
                                .getID())
                .isNotZero();
    }
}
