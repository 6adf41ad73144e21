package io.metastore.node;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.metastore.node.VirtualMember.client;
import static io.metastore.node.VirtualMember.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import com.google.protobuf.ByteString;
import io.metastore.Eventually;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.tenant.BeginTenantRestoreRequest;
import io.metastore.apply.retries.RetryTable;
import io.metastore.command.Command;
import io.metastore.command.RequestIdentity;
import io.metastore.engine.Deltas;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.TenantSizes;
import io.metastore.engine.TenantUsage;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.engine.rocksdb.RocksDbEngine;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.node.access.Caller;
import io.metastore.node.maintenance.QuotaWarning;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** If the quotas fit, a tenant reaches its own before the cluster does. */
@Tag("slow")
class LedgerTest {
    private static final Caller UNLIMITED = Caller.ofMember(Runnable::run);
    private static final int MEBIBYTE = 1 << 20;
    private static final DeleteRangeRequest ALL =
            DeleteRangeRequest.newBuilder()
                    .setKey(copyFromUtf8("\0"))
                    .setRangeEnd(copyFromUtf8("\0"))
                    .build();

    @TempDir Path directory;
    private Engine engine;
    private VirtualMember member;

    private void start(boolean onDisk, long quotaBytes) {
        engine =
                onDisk
                        ? RocksDbEngine.open(directory, 64 << 20, KeyMetadata::ofRow)
                        : new MemoryEngine();
        member = new VirtualMember(engine);
        member.node.limits().setQuotaBytes(quotaBytes);
    }

    /** For tests that fill a quota with equal versions, which must count in full. */
    private void startWithoutDeltas(long quotaBytes) {
        var memory = new MemoryEngine();
        engine =
                Reflection.newProxy(
                        Engine.class,
                        (proxy, method, arguments) ->
                                switch (method.getName()) {
                                    case "deltas" -> Deltas.NONE;
                                    case "sizeBytes", "sizeInUseBytes" ->
                                            (long) method.invoke(memory)
                                                    + memory.deltas().savedBytes();
                                    case "defaultBytes" ->
                                            memory.defaultBytes()
                                                    + memory.deltas().ofTenant(0).savedBytes();
                                    default -> method.invoke(memory, arguments);
                                });
        member = new VirtualMember(engine);
        member.node.limits().setQuotaBytes(quotaBytes);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private Tenant add(String name, long quotaBytes) {
        return member.add(name, limits -> limits.setQuotaBytes(quotaBytes));
    }

    /** Many writes are under way at once. */
    private void fill(Tenant tenant, String keyPart, int valueBytes) {
        for (int round = 0; tenant.alarms().raised().isEmpty(); round++) {
            for (int key = 0; key < 100; key++) {
                put(tenant, round + "/" + key + keyPart, valueBytes, UNLIMITED);
            }
            member.passMillis(1);
            assertThat(member.node.tenant().alarms().raised()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false,k,100,60",
        "true,k,100,600",
        "false,k,20000,0",
        "true,k,20000,0",
        "false,zero,5000,0",
        "true,k,1,50000"
    })
    void a_tenant_is_full_first_and_deleting_needs_no_room(
            boolean onDisk, String letter, int keyBytes, int valueBytes) {
        start(onDisk, 4 * MEBIBYTE);
        Tenant full = add("full", 3 * MEBIBYTE);
        Tenant other = add("other", MEBIBYTE);

        fill(full, (letter.equals("zero") ? "\0" : letter).repeat(keyBytes), valueBytes);

        long size = full.sizeBytes();
        assertThat(size).isBetween(3L * MEBIBYTE - 200_000, 3L * MEBIBYTE + 1000);
        member.await(full.kv().deleteRange(ALL, UNLIMITED));
        assertThat(full.sizeBytes()).isLessThan(size + 1000);
        if (!onDisk) {
            assertThat(engine.sizeBytes() - engine.defaultBytes()).isLessThan(size + 2000);
        }
        member.passMillis(200);
        member.await(put(other, "k", MEBIBYTE - 10_000));
        assertThat(member.node.tenant().alarms().raised()).isEmpty();
    }

    @Test
    void the_rows_of_a_removed_tenant_take_no_room_and_leave_the_disk() {
        start(true, 8 * MEBIBYTE);
        Tenant small = add("small", MEBIBYTE);
        Tenant removed = add("removed", 7 * MEBIBYTE);
        IntStream.range(0, 500).forEach(key -> put(small, "k" + key, 1, UNLIMITED));
        var random = new Random(1);
        for (int key = 0; key < 60; key++) {
            byte[] value = new byte[100_000];
            random.nextBytes(value);
            member.await(
                    removed.kv()
                            .put(
                                    PutRequest.newBuilder()
                                            .setKey(copyFromUtf8("k" + key))
                                            .setValue(ByteString.copyFrom(value))
                                            .build(),
                                    UNLIMITED));
        }
        engine.defragment();

        member.remove(removed);
        Tenant next = add("next", 7 * MEBIBYTE);
        member.passMillis(200);

        Eventually.until("its rows are merged away", () -> engine.sizeBytes() < MEBIBYTE);
        fill(next, "", 50_000);
        member.await(put(small, "k", 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void values_that_puts_keep_count_when_they_are_applied(boolean inDefault) {
        startWithoutDeltas(8 * MEBIBYTE);
        Tenant tenant = inDefault ? member.node.tenant() : add("a", 6 * MEBIBYTE);
        var keeping = TxnRequest.newBuilder();
        for (int key = 0; key < 10; key++) {
            member.await(put(tenant, "k" + key, 100_000));
            keeping.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(copyFromUtf8("k" + key))
                    .setIgnoreValue(true);
        }

        var sent =
                Stream.generate(
                                () ->
                                        tenant.kv()
                                                .txn(keeping.build(), UNLIMITED)
                                                .toCompletableFuture())
                        .limit(16)
                        .toList();
        member.passMillis(100);

        assertThat(sent)
                .filteredOn(txn -> !txn.isCompletedExceptionally())
                .hasSize(inDefault ? 7 : 5);
        assertThatThrownBy(() -> member.await(sent.get(15)))
                .hasMessage(EtcdError.NO_SPACE.message());
        assertThat(tenant.alarms().raised()).hasSize(1);
    }

    @Test
    void a_tenant_holds_ten_times_its_quota_in_similar_versions_and_is_still_full_first() {
        start(false, MEBIBYTE);
        Tenant tenant = add("a", MEBIBYTE);

        for (int version = 0; version < 2000; version++) {
            put(tenant, "k", 20_000, UNLIMITED);
            member.passMillis(1);
        }

        assertThat(tenant.revision() * 20_000).isGreaterThan(10L * MEBIBYTE);
        assertThat(tenant.sizeBytes()).isBetween(MEBIBYTE - 25_000L, (long) MEBIBYTE);
        assertThat(tenant.alarms().raised()).hasSize(1);
        assertThat(member.node.tenant().alarms().raised()).isEmpty();
    }

    @Test
    void one_write_keeps_and_compares_only_so_much() {
        start(false, -1);
        Tenant tenant = add("a", 1 << 30);
        member.await(put(tenant, "k", 1_000_000));
        var compare =
                Compare.newBuilder()
                        .setKey(copyFromUtf8("k"))
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setResult(Compare.CompareResult.NOT_EQUAL)
                        .build();
        var inner =
                RequestOp.newBuilder()
                        .setRequestTxn(
                                TxnRequest.newBuilder()
                                        .addAllCompare(Collections.nCopies(64, compare)))
                        .build();
        var txn = TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(60, inner));
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(copyFromUtf8("other"));

        assertThatThrownBy(() -> member.await(tenant.kv().txn(txn.build(), client(tenant))))
                .hasMessage(EtcdError.WRITE_TOO_LARGE.message());
        assertThat(tenant.revision()).isEqualTo(2);
    }

    @Test
    void a_deletion_that_would_not_fit_into_the_heap_stays_out_of_the_log() {
        start(true, -1);
        Tenant tenant = member.node.tenant();
        long keys = member.node.messages().bytesMax() / 3 / MEBIBYTE + 1;
        LongStream.range(0, keys)
                .forEach(key -> member.await(put(tenant, key + "k".repeat(MEBIBYTE), 0)));

        assertThatThrownBy(() -> member.await(tenant.kv().deleteRange(ALL, UNLIMITED)))
                .hasMessage(EtcdError.WRITE_TOO_LARGE.message());
        assertThat(
                        member.await(
                                        tenant.kv()
                                                .deleteRange(
                                                        ALL.toBuilder()
                                                                .setKey(copyFromUtf8("9"))
                                                                .build(),
                                                        UNLIMITED))
                                .getDeleted())
                .isOne();
        assertThat(member.node.messages().usedBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_lease_whose_keys_would_not_fit_into_the_heap_ends_in_parts(boolean revoked) {
        start(false, -1);
        Tenant tenant = member.node.tenant();
        member.await(VirtualMember.grant(tenant, 1, 5));
        long keys = member.node.messages().bytesMax() / 5 / MEBIBYTE + 3;
        LongStream.range(0, keys)
                .forEach(
                        key ->
                                member.await(
                                        tenant.kv()
                                                .put(
                                                        PutRequest.newBuilder()
                                                                .setKey(
                                                                        copyFromUtf8(
                                                                                key
                                                                                        + "k"
                                                                                                .repeat(
                                                                                                        MEBIBYTE)))
                                                                .setLease(1)
                                                                .build(),
                                                        UNLIMITED)));
        long before = tenant.revision();

        if (revoked) {
            member.await(
                    tenant.leases()
                            .revoke(LeaseRevokeRequest.newBuilder().setID(1).build(), UNLIMITED));
        } else {
            while (tenant.revision() == before) {
                member.passMillis(1);
            }
            assertThat(
                            member.await(
                                            tenant.leases()
                                                    .keepAlive(
                                                            LeaseKeepAliveRequest.newBuilder()
                                                                    .setID(1)
                                                                    .build(),
                                                            UNLIMITED))
                                    .getTTL())
                    .isZero();
            member.passMillis(1000);
        }

        assertThat(
                        List.of(
                                tenant.revision() - before,
                                tenant.keyCount(),
                                (long) tenant.leaseCount()))
                .containsExactly(2L, 0L, 0L);
    }

    @Test
    void ranges_at_an_earlier_revision_cover_the_keys_that_have_been_deleted() {
        start(false, -1);
        Tenant tenant = member.add("a", limits -> limits.setKeysPerWrite(500));
        IntStream.range(0, 300).forEach(key -> put(tenant, "k" + key, 1, UNLIMITED));
        member.await(tenant.kv().deleteRange(ALL, UNLIMITED));
        var txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(copyFromUtf8("other"));
        txn.addSuccessBuilder()
                .getRequestRangeBuilder()
                .setKey(copyFromUtf8("k"))
                .setRangeEnd(copyFromUtf8("l"))
                .setCountOnly(true)
                .setRevision(301);
        assertThat(
                        member.await(tenant.kv().txn(txn.build(), client(tenant)))
                                .getResponses(1)
                                .getResponseRange()
                                .getCount())
                .isEqualTo(300);

        assertThatThrownBy(
                        () ->
                                member.await(
                                        tenant.kv()
                                                .txn(
                                                        txn.addSuccess(txn.getSuccess(1)).build(),
                                                        client(tenant))))
                .hasMessage(EtcdError.TENANT_KEYS_PER_WRITE.message());
    }

    @Test
    void remembered_requests_take_a_sixteenth_of_the_quota_and_say_that_they_are_forgotten_early() {
        start(false, -1);
        Tenant tenant = add("a", MEBIBYTE);
        var txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(copyFromUtf8("missing"));

        for (int request = 0; request < 1000; request++) {
            var identity = RequestIdentity.newBuilder().setId(copyFromUtf8("request " + request));
            member.node
                    .proposals()
                    .submit(
                            Command.newBuilder()
                                    .setTenant(tenant.number())
                                    .setTxn(txn)
                                    .setIdentity(identity)
                                    .build(),
                            Runnable::run);
        }
        member.passMillis(1);

        assertThat(tenant.sizeBytes()).isBetween(MEBIBYTE / 64L, MEBIBYTE / 16L);
        assertThat(RetryTable.shortenedSeconds(tenant.stores.engine(), tenant.stores.clockMillis()))
                .isPositive();
    }

    @Test
    void what_default_has_cannot_be_promised() {
        start(false, 8 * MEBIBYTE);
        IntStream.range(0, 4)
                .forEach(key -> member.await(put(member.node.tenant(), "k" + key, MEBIBYTE)));

        assertThatThrownBy(() -> add("a", 6 * MEBIBYTE))
                .hasMessageContaining("but the cluster has only 5.2 MB for tenants");
    }

    @Test
    void a_tenant_of_level_7_is_counted_again_and_stays_readable_if_that_fills_it() {
        start(false, -1);
        Tenant tenant = add("a", 2 * MEBIBYTE);
        IntStream.range(0, 20)
                .forEach(key -> member.await(put(tenant, key + "k".repeat(20_000), 0, UNLIMITED)));
        TenantUsage counted = TenantUsage.read(engine, 1);
        try (WriteBatch batch = engine.begin()) {
            byte[] key = ByteBuffer.allocate(9).putInt(1).put("usage".getBytes(UTF_8)).array();
            batch.put(
                    Keyspace.TENANT_META,
                    key,
                    Arrays.copyOf(batch.get(Keyspace.TENANT_META, key), 16));
            batch.commit();
        }
        member.set(tenant, limits -> limits.setQuotaBytes(MEBIBYTE));
        assertThat(tenant.sizeBytes()).isLessThan(MEBIBYTE / 2);

        member = new VirtualMember(engine);

        assertThat(TenantUsage.read(engine, 1))
                .isEqualTo(TenantSizes.recount(engine, 1))
                .extracting(TenantUsage::bytes)
                .isEqualTo(counted.bytes());
        member.passMillis(QuotaWarning.TICK_MILLIS);
        assertThat(member.threads.lines)
                .anyMatch(
                        line ->
                                line.toString().contains("of its quota")
                                        && line.toString().contains("tenant=a"));
        Tenant full = member.node.tenants().present().named("a");
        assertThatThrownBy(() -> member.await(put(full, "more", 1, UNLIMITED)))
                .hasMessageContaining("space exceeded");
        var all =
                RangeRequest.newBuilder().setKey(copyFromUtf8("0")).setRangeEnd(copyFromUtf8("\0"));
        assertThat(member.await(full.kv().range(all.build(), UNLIMITED)).getKvsCount())
                .isEqualTo(20);
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void a_write_waits_for_the_room_that_a_compaction_is_about_to_free(
            boolean onDisk, boolean inDefault) {
        start(onDisk, 8 * MEBIBYTE);
        Tenant tenant = inDefault ? member.node.tenant() : add("a", 8 * MEBIBYTE);
        while (tenant.sizeBytes() < 7.5 * MEBIBYTE) {
            member.await(put(tenant, "k", 10_000, UNLIMITED));
        }
        member.await(
                tenant.compactions()
                        .compact(
                                CompactionRequest.newBuilder()
                                        .setRevision(tenant.revision())
                                        .build(),
                                UNLIMITED));

        member.await(put(tenant, "k", MEBIBYTE + 400_000, UNLIMITED));

        assertThat(tenant.alarms().raised()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_copy_of_a_killed_restore_gives_way_to_a_tenant_within_its_quota(boolean keepsValue) {
        startWithoutDeltas(6 * MEBIBYTE);
        add("acme", 3 * MEBIBYTE);
        Tenant neighbour = add("neighbour", 3 * MEBIBYTE);
        member.await(
                member.tenants.beginRestore(
                        BeginTenantRestoreRequest.newBuilder().setName("acme").build(), UNLIMITED));
        for (String name : List.of("acme", "acme+restore")) {
            Tenant tenant = member.node.tenants().present().named(name);
            IntStream.range(0, 20)
                    .forEach(key -> member.await(put(tenant, "k" + key, 100_000, UNLIMITED)));
        }

        var keeping =
                PutRequest.newBuilder().setKey(copyFromUtf8("k")).setIgnoreValue(true).build();
        for (int version = 0; version < 30; version++) {
            member.await(
                    keepsValue && version > 0
                            ? neighbour.kv().put(keeping, UNLIMITED)
                            : put(neighbour, "k", 100_000, UNLIMITED));
            member.passMillis(100);
        }

        assertThat(member.node.tenants().all())
                .map(Tenant::name)
                .containsExactly("default", "acme", "neighbour");
        assertThat(member.node.tenant().alarms().raised()).isEmpty();
    }

    @Test
    void a_tenant_that_was_promoted_above_its_quota_does_not_stop_its_neighbour() {
        start(false, 4 * MEBIBYTE);
        Tenant promoted = add("promoted", 2 * MEBIBYTE);
        Tenant neighbour = add("neighbour", 2 * MEBIBYTE);
        // Like an import, this has no allowance.
        var large =
                PutRequest.newBuilder()
                        .setKey(copyFromUtf8("k"))
                        .setValue(ByteString.copyFrom(new byte[900_000]));
        Command command = Command.newBuilder().setTenant(promoted.number()).setPut(large).build();
        IntStream.range(0, 4)
                .forEach(
                        version ->
                                member.await(
                                        member.node.proposals().submit(command, Runnable::run)));

        member.await(put(neighbour, "k", MEBIBYTE));
        member.passMillis(500);

        assertThat(member.node.tenant().alarms().raised()).isEmpty();
    }
}
