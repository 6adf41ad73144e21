package io.metastore.node.limits;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.metastore.node.VirtualMember.client;
import static io.metastore.node.VirtualMember.grant;
import static io.metastore.node.VirtualMember.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.engine.Engine;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.engine.rocksdb.RocksDbEngine;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.node.Tenant;
import io.metastore.node.VirtualMember;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Credentials;
import io.metastore.node.access.Origin;
import io.metastore.node.browse.KeyHistoryRequest;
import io.metastore.node.runtime.Failures;
import io.metastore.watch.WatchPermission;
import io.metastore.watch.WatchSink;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of a tenant at a whole member, in virtual time. */
@Tag("slow")
class TenantLimitsTest {
    private static final Caller UNLIMITED = Caller.ofMember(Runnable::run);

    private VirtualMember member = new VirtualMember(new MemoryEngine());

    /** Sends requests at once. For each, the milliseconds until its response, or its refusal. */
    private List<Object> burst(int count, Supplier<CompletionStage<?>> request) {
        long startMillis = member.nowMillis();
        return Stream.generate(request)
                .limit(count)
                .map(
                        response ->
                                response.<Object>handle(
                                        (done, failure) ->
                                                failure == null
                                                        ? (Object)
                                                                (member.nowMillis() - startMillis)
                                                        : ((EtcdException) Failures.cause(failure))
                                                                .error()))
                .toList()
                .stream()
                .map(member::await)
                .toList();
    }

    private static CompletionStage<?> get(Tenant tenant, Caller caller) {
        return tenant.kv()
                .range(RangeRequest.newBuilder().setKey(copyFromUtf8("k")).build(), caller);
    }

    @Test
    void writes_above_the_rate_wait_up_to_three_seconds_and_the_others_are_refused() {
        Tenant tenant = member.add("a", limits -> limits.setWritesPerSecond(1));

        assertThat(burst(6, () -> put(tenant, "k", 1)))
                .containsExactly(0L, 0L, 1_000L, 2_000L, 3_000L, EtcdError.TENANT_WRITES);

        assertThat(tenant.revision()).isEqualTo(6);
        assertThat(List.of(tenant.counts().writes(), tenant.counts().delays(), tenant.refusals()))
                .containsExactly(6L, 3L, 1L);
    }

    @Test
    void a_large_write_passes_and_delays_only_the_writes_of_its_tenant() {
        Tenant tenant = member.add("a", limits -> limits.setWriteBytesPerSecond(1_000));
        Tenant other = member.add("b", limits -> limits.setWriteBytesPerSecond(1_000));

        assertThat(burst(2, () -> put(tenant, "k", 100_000)))
                .containsExactly(0L, EtcdError.TENANT_WRITES);

        assertThat(burst(1, () -> get(tenant, client(tenant)))).containsExactly(0L);
        assertThat(burst(1, () -> put(other, "k", 1))).containsExactly(0L);
        member.set(tenant, limits -> limits.setWriteBytesPerSecond(1_000_000));
        assertThat(burst(1, () -> put(tenant, "k", 1))).containsExactly(0L);
    }

    @Test
    void each_change_of_a_txn_counts_as_a_write() {
        Tenant tenant = member.add("a", limits -> limits.setWritesPerSecond(2));
        var txn = TxnRequest.newBuilder();
        for (int key = 0; key < 6; key++) {
            txn.addSuccessBuilder().getRequestPutBuilder().setKey(copyFromUtf8("k" + key));
        }

        assertThat(burst(2, () -> tenant.kv().txn(txn.build(), client(tenant))))
                .containsExactly(0L, 2_000L);
    }

    @Test
    void a_flood_of_reads_holds_up_neither_keepalives_nor_the_administrator() {
        Tenant tenant = member.add("a", limits -> limits.setReadsPerSecond(1));
        member.await(grant(tenant, 1, 60));
        Caller administrator =
                member.await(
                        tenant.callers()
                                .enteredFrom(member.node.tenant().callers())
                                .authenticate(Credentials.NONE, Origin.UNKNOWN, Runnable::run));
        var keepAlive = LeaseKeepAliveRequest.newBuilder().setID(1).build();

        assertThat(burst(6, () -> get(tenant, client(tenant))))
                .containsExactly(0L, 0L, 1_000L, 2_000L, 3_000L, EtcdError.TENANT_READS);

        assertThat(burst(3, () -> get(tenant, administrator))).containsOnly(0L);
        assertThat(burst(3, () -> tenant.leases().keepAlive(keepAlive, client(tenant))))
                .containsExactly(0L, 0L, 1_000L);
    }

    @Test
    void a_compaction_pays_for_the_history_that_it_hashes_and_delays_no_read() {
        Tenant tenant = member.add("a", limits -> limits.setReadBytesPerSecond(1_000));
        member.await(put(tenant, "k", 100_000));
        var compaction = CompactionRequest.newBuilder().setRevision(2).build();

        assertThat(burst(2, () -> tenant.compactions().compact(compaction, client(tenant))))
                .containsExactly(0L, EtcdError.TENANT_READS);

        assertThat(burst(1, () -> get(tenant, client(tenant)))).containsExactly(0L);
    }

    @Test
    void reads_that_have_no_message_count_too() {
        Tenant tenant = member.add("a", limits -> limits.setReadsPerSecond(1));

        assertThat(
                        burst(
                                6,
                                () ->
                                        tenant.browsing()
                                                .history(
                                                        new KeyHistoryRequest(
                                                                copyFromUtf8("k"),
                                                                0,
                                                                1,
                                                                true,
                                                                true),
                                                        client(tenant))))
                .containsExactly(0L, 0L, 1_000L, 2_000L, 3_000L, EtcdError.TENANT_READS);
    }

    @Test
    void the_size_of_a_response_is_paid_by_the_reads_after_it() {
        Tenant tenant = member.add("a", limits -> limits.setReadBytesPerSecond(1_000));
        member.await(put(tenant, "k", 10_000));

        assertThat(burst(2, () -> get(tenant, client(tenant))))
                .containsExactly(0L, EtcdError.TENANT_READS);

        member.passMillis(7_000);
        assertThat(burst(1, () -> get(tenant, client(tenant)))).containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_ranges_of_one_write_cover_at_most_keys_per_write(
            boolean onDisk, @TempDir Path directory) {
        try (Engine engine =
                onDisk
                        ? RocksDbEngine.open(directory, 64 << 20, KeyMetadata::ofRow)
                        : new MemoryEngine()) {
            member = new VirtualMember(engine);
            Tenant tenant = member.add("a", limits -> limits.setKeysPerWrite(300));
            IntStream.rangeClosed(100, 400).forEach(key -> put(tenant, "k" + key, 1, UNLIMITED));
            member.passMillis(0);
            var all =
                    DeleteRangeRequest.newBuilder()
                            .setKey(copyFromUtf8("\0"))
                            .setRangeEnd(copyFromUtf8("\0"))
                            .build();
            var allowed = all.toBuilder().setKey(copyFromUtf8("k101")).build();
            var txn = TxnRequest.newBuilder();
            txn.addCompareBuilder().setKey(copyFromUtf8("k100")).setRangeEnd(copyFromUtf8("k101"));
            txn.addFailureBuilder()
                    .getRequestTxnBuilder()
                    .addSuccessBuilder()
                    .setRequestDeleteRange(allowed);

            assertThat(burst(1, () -> tenant.kv().deleteRange(all, client(tenant))))
                    .containsExactly(EtcdError.TENANT_KEYS_PER_WRITE);
            assertThat(burst(1, () -> tenant.kv().txn(txn.build(), client(tenant))))
                    .containsExactly(EtcdError.TENANT_KEYS_PER_WRITE);
            assertThat(member.await(tenant.kv().deleteRange(allowed, client(tenant))).getDeleted())
                    .isEqualTo(300);
        }
    }

    @Test
    void a_tenant_with_many_addresses_has_one_turn_in_the_queue() {
        Tenant flooding = member.add("a", limits -> {});
        Tenant quiet = member.add("b", limits -> {});
        for (int address = 0; address < 600; address++) {
            var origin = new Origin("client" + address + ":1", "grpc");
            put(flooding, "k", 8_000, flooding.callers().anonymous(origin, Runnable::run));
        }
        var seen = put(quiet, "k", 1).thenApply(done -> flooding.revision());

        // Four entries are under way, and the fifth has room for 130 of these.
        assertThat(member.await(seen)).isLessThan(140);
        assertThat(flooding.revision()).isEqualTo(601);
    }

    @Test
    void a_tenant_has_a_quarter_of_the_queue_and_its_keepalives_pass() {
        Tenant flooding = member.add("a", limits -> {});
        Tenant quiet = member.add("b", limits -> {});
        member.await(grant(flooding, 1, 60));
        member.node.proposals().setWaitingMax(40);
        var puts = Stream.generate(() -> put(flooding, "k", 1)).limit(100).toList();
        var keepAlive =
                flooding.leases()
                        .keepAlive(
                                LeaseKeepAliveRequest.newBuilder().setID(1).build(),
                                client(flooding));

        assertThat(burst(10, () -> put(quiet, "k", 1))).containsOnly(0L);

        assertThat(member.await(keepAlive).getTTL()).isEqualTo(60);
        assertThat(puts)
                .filteredOn(put -> !put.toCompletableFuture().isCompletedExceptionally())
                .hasSize(10);
        assertThatThrownBy(() -> member.await(puts.get(10)))
                .hasMessage(EtcdError.TENANT_SHARE.message());
        assertThat(burst(10, () -> put(flooding, "k", 1))).containsOnly(0L);
    }

    @Test
    void each_tenant_has_its_own_number_of_leases() {
        Tenant tenant = member.add("a", limits -> limits.setLeases(1));
        Tenant other = member.add("b", limits -> limits.setLeases(1));
        member.await(grant(tenant, 1, 5));

        assertThat(burst(1, () -> grant(tenant, 2, 5)))
                .containsExactly(EtcdError.TOO_MANY_REQUESTS);

        assertThat(burst(1, () -> grant(other, 1, 5))).containsExactly(0L);
        member.passMillis(6_000);
        assertThat(burst(1, () -> grant(tenant, 2, 5))).containsExactly(0L);
    }

    @Test
    void each_tenant_has_its_own_number_of_watchers() {
        Tenant tenant = member.add("a", limits -> limits.setWatchers(2));
        Tenant other = member.add("b", limits -> limits.setWatchers(2));

        assertThat(Stream.of(tenant, tenant, tenant, other).map(this::watches))
                .containsExactly(true, true, false, true);

        member.set(tenant, limits -> limits.setWatchers(3));
        assertThat(watches(tenant)).isTrue();
        assertThat(tenant.refusals()).isOne();
    }

    /** Whether it gets one more watcher. */
    private boolean watches(Tenant tenant) {
        var first = new CompletableFuture<WatchResponse>();
        var sink =
                new WatchSink() {
                    @Override
                    public boolean isReady() {
                        return true;
                    }

                    @Override
                    public void send(WatchResponse response) {
                        first.complete(response);
                    }

                    @Override
                    public void fail(EtcdError error) {
                        first.completeExceptionally(error.exception());
                    }
                };
        tenant.watches()
                .open(sink, member.timer)
                .create(
                        WatchCreateRequest.newBuilder().setKey(copyFromUtf8("k")).build(),
                        WatchPermission.EVERYTHING);
        return !member.await(first).getCanceled();
    }
}
