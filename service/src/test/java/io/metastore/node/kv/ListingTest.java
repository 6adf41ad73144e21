package io.metastore.node.kv;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.metastore.node.VirtualMember.client;
import static io.metastore.node.VirtualMember.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Engine;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.engine.rocksdb.RocksDbEngine;
import io.metastore.log.LimitWarning;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.node.Tenant;
import io.metastore.node.VirtualMember;
import io.metastore.node.access.Caller;
import io.metastore.node.limits.MessageMemory;
import io.metastore.node.runtime.HeldSnapshot;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses that are read while they are sent, at a whole member in virtual time. */
@Tag("slow")
final class ListingTest {
    private static final int KEYS = 40;
    private static final int VALUE_BYTES = 200_000;
    private static final Caller UNLIMITED = Caller.ofMember(Runnable::run);
    private static final RangeRequest ALL =
            RangeRequest.newBuilder()
                    .setKey(copyFromUtf8("k"))
                    .setRangeEnd(copyFromUtf8("l"))
                    .build();

    private Engine engine = new MemoryEngine();
    private VirtualMember member = new VirtualMember(engine);
    private Tenant tenant = member.node.tenant();

    @AfterEach
    void close() {
        engine.close();
    }

    @ParameterizedTest
    @CsvSource({"memory,default", "memory,other", "rocksdb,default", "rocksdb,other"})
    void a_compaction_does_not_overtake_a_client_that_reads(
            String storage, String name, @TempDir Path directory) {
        if (storage.equals("rocksdb")) {
            engine = RocksDbEngine.open(directory, 0, KeyMetadata::ofRow);
            member = new VirtualMember(engine);
        }
        tenant = name.equals("default") ? member.node.tenant() : member.add(name, limits -> {});
        List<KeyValue> before = fill(VALUE_BYTES);
        Listing<RangeResponse> listing = list();

        fill(1);
        compact();

        assertThat(listing.head().getKvsCount()).isEqualTo(3);
        assertThat(listing.head().getCount()).isEqualTo(KEYS);
        assertThat(readAll(listing).equals(before)).isTrue();
        assertThat(tenant.messages().usedBytes()).isZero();
    }

    @Test
    void a_client_that_stops_loses_its_snapshot_and_goes_on_at_the_same_revision() {
        List<KeyValue> before = fill(VALUE_BYTES);
        Listing<RangeResponse> listing = list();
        fill(1);

        member.passMillis(HeldSnapshot.IDLE_MILLIS);

        assertThat(readAll(listing).equals(before)).isTrue();
    }

    @Test
    void a_client_that_stops_keeps_no_compacted_data_and_gets_an_error() {
        fill(VALUE_BYTES);
        Listing<RangeResponse> listing = list();
        fill(1);
        compact();
        assertThat(engine.oldStatesBytes()).isPositive();

        member.passMillis(HeldSnapshot.IDLE_MILLIS);

        assertThat(engine.oldStatesBytes()).isZero();
        long warnings = LimitWarning.PAUSED_RESPONSE.times();
        assertThatThrownBy(() -> readAll(listing)).hasMessage(EtcdError.COMPACTED.message());
        assertThat(LimitWarning.PAUSED_RESPONSE.times()).isGreaterThan(warnings);
    }

    @Test
    void a_client_that_leaves_releases_its_snapshot_at_once() {
        fill(VALUE_BYTES);
        Listing<RangeResponse> listing = list();
        fill(1);
        compact();

        listing.discard();

        assertThat(engine.oldStatesBytes()).isZero();
    }

    @Test
    void a_response_that_has_begun_waits_for_memory_however_long() {
        fill(VALUE_BYTES);
        Listing<RangeResponse> listing = list();
        MessageMemory.Reservation others = tenant.messages().open();
        others.resize(tenant.messages().bytesMax());

        CompletionStage<ListingTail.Piece> piece = listing.tail().next();
        member.passMillis(20_000);
        assertThat(piece).isNotDone();
        others.close();

        assertThat(member.await(piece).keys().getKvsCount()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void both_calls_keep_to_the_rate_of_their_tenant_and_get_no_other_read_refused(boolean stream) {
        tenant = member.add("a", limits -> limits.setReadBytesPerSecond(500_000));
        fill(VALUE_BYTES);
        long startMillis = member.nowMillis();

        Listing<RangeResponse> listing =
                stream ? member.await(tenant.kv().rangeStream(ALL, client(tenant))) : list();

        assertThat(readAll(listing).size()).isEqualTo(KEYS);
        // 8 MB take 16 s, less the burst of 4 s and the last piece.
        assertThat(member.nowMillis() - startMillis).isBetween(11_000L, 12_000L);
        assertThat(list().head().getCount()).isEqualTo(KEYS);
    }

    private List<KeyValue> fill(int valueBytes) {
        for (int i = 0; i < KEYS; i++) {
            member.await(put(tenant, "k" + i, valueBytes, UNLIMITED));
        }
        return readAll(member.await(tenant.kv().list(ALL, UNLIMITED)));
    }

    private void compact() {
        var request =
                CompactionRequest.newBuilder().setRevision(tenant.revision()).setPhysical(true);
        member.await(tenant.compactions().compact(request.build(), UNLIMITED));
    }

    private Listing<RangeResponse> list() {
        return member.await(tenant.kv().list(ALL, client(tenant)));
    }

    private List<KeyValue> readAll(Listing<RangeResponse> listing) {
        List<KeyValue> keys = new ArrayList<>(listing.head().getKvsList());
        try (ListingTail tail = listing.tail()) {
            while (tail != null && tail.hasNext()) {
                keys.addAll(member.await(tail.next()).keys().getKvsList());
            }
        }
        return keys;
    }
}
