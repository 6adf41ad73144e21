package io.metastore.tests.tenant;

import static io.metastore.tests.client.Requests.compact;
import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.watchPrefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.grpc.MethodDescriptor;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.node.access.RequestRow;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.client.WatchStream;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import io.metastore.tests.releases.Users;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One tenant uses each request that the table gives it as greedily as it can. The member lives, and
 * the neighbour notices no error.
 */
@OnCluster(
        members = 1,
        storages = {Storage.MEMORY, Storage.ROCKSDB},
        products = Product.METASTORE)
@Tag("real-time")
@Tag("seeded")
final class GreedyTenantIT {
    /** A small heap, and no TLS, so that filling it takes little time. */
    private static final Map<String, String> HEAP = Map.of("_JAVA_OPTIONS", "-Xmx192m");

    private static final String VALUE = "v".repeat(30_000);

    @Test
    void the_member_stays_within_its_memory_and_the_neighbour_gets_no_error(Launcher launcher) {
        // The two quotas fill the cluster's exactly. Hundreds of users sign in, so their hashes are
        // cheap.
        Member member =
                launcher.prepare("--quota-backend-bytes", "" + (48 << 20), "--bcrypt-cost", "4")
                        .member(0);
        member.start(HEAP);
        member.awaitReady();
        // Its rates would only make the test longer.
        Users.enable(member.client());
        member.signIn(Users.token(member.client(), Users.ROOT));
        add(
                member,
                Greed.GREEDY,
                TenantLimits.newBuilder()
                        .setQuotaBytes(44 << 20)
                        .setWritesPerSecond(100_000)
                        .setWriteBytesPerSecond(1 << 30)
                        .setReadBytesPerSecond(1 << 30));
        add(
                member,
                Greed.QUIET,
                TenantLimits.newBuilder().setQuotaBytes(4 << 20).setConnections(20));
        member.client()
                .inTenant(Greed.GREEDY)
                .auth()
                .userAdd(
                        AuthUserAddRequest.newBuilder()
                                .setName("guessed")
                                .setPassword("unknown")
                                .build());
        long seed = Long.getLong("e2e.seed", 1);
        var random = new Random(seed);
        List<MethodDescriptor<?, ?>> methods = new ArrayList<>(Greed.methods());
        assertThat(methods.stream().map(method -> RequestRow.of(Greed.prototype(method))))
                .containsAll(
                        Arrays.stream(RequestRow.values())
                                .filter(row -> row.isOfTenant(false))
                                .filter(row -> row != RequestRow.LISTING)
                                .filter(row -> row != RequestRow.WATCH_CREATE)
                                .toList());
        Collections.shuffle(methods, random);
        methods.removeIf(
                method ->
                        !method.getFullMethodName()
                                .matches(System.getProperty("e2e.methods", ".*")));

        try (var greed = new Greed(member, random);
                Client neighbour = Greed.signIn(member, Greed.QUIET)) {
            for (MethodDescriptor<?, ?> method : methods) {
                assertThatCode(() -> beside(greed, method, member, neighbour))
                        .as("%s with -De2e.seed=%d", method.getFullMethodName(), seed)
                        .doesNotThrowAnyException();
            }
        }

        assertThat(member.log().sinceMark()).doesNotContain("OutOfMemoryError", "Cannot reserve");
        member.kill();
        member.start(HEAP);
        assertThat(member.awaitReadyOrEnd()).as("the member applies its log again").isTrue();
    }

    private static void add(Member member, String name, TenantLimits.Builder limits) {
        var request = Tenants.request(name).setRootPassword(Greed.PASSWORD);
        request.getSettingsBuilder().setLimits(limits);
        member.client().tenants().addTenant(request.build());
    }

    private static void beside(
            Greed greed, MethodDescriptor<?, ?> method, Member member, Client neighbour) {
        CompletableFuture<Void> using = CompletableFuture.runAsync(() -> greed.use(method));
        while (!using.isDone()) {
            work(neighbour);
            using.copy().completeOnTimeout(null, 50, TimeUnit.MILLISECONDS).join();
        }
        using.join();
        try (Client newcomer = Greed.signIn(member, Greed.QUIET)) {
            work(newcomer);
        }
        assertThat(
                        member.client()
                                .maintenance()
                                .alarm(AlarmRequest.getDefaultInstance())
                                .getAlarmsList())
                .isEmpty();
        greed.relent();
    }

    private static void work(Client neighbour) {
        Client patient = neighbour.withDeadline(Await.patience(Duration.ofSeconds(3)));
        try (WatchStream watch = neighbour.watch()) {
            assertThat(watch.create(watchPrefix("k").build()).getCanceled()).isFalse();
            long revision = patient.kv().put(put("k", VALUE)).getHeader().getRevision();
            assertThat(watch.events(1)).hasSize(1);
            assertThat(patient.kv().range(get("k")).getKvs(0).getValue().size())
                    .isEqualTo(VALUE.length());
            if (revision % 20 == 0) {
                patient.kv().compact(compact(revision));
            }
        }
    }
}
