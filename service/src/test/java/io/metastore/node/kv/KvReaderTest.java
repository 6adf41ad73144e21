package io.metastore.node.kv;

import static java.util.stream.IntStream.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.rocksdb.CacheLimits;
import io.metastore.engine.rocksdb.RocksDbEngine;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.WriteTxn;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.TestEnvironment;
import io.metastore.node.access.Caller;
import io.metastore.node.limits.MessageMemory;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.sharing.SharedCache;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which reads wait for a worker, or for memory that other clients have taken. */
final class KvReaderTest {
    private static final int MEMORY_BYTES = 1 << 20;

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final MessageMemory memory =
            new MessageMemory(MEMORY_BYTES, 7_000, 3_000, member.timer::nanoTime);
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final KvReader reader = reader(member.store);

    @Test
    void a_large_value_is_not_read_before_there_is_memory_for_it() {
        put("large", 100_000);
        MessageMemory.Reservation others = memory.open();
        others.resize(MEMORY_BYTES);

        CompletableFuture<RangeResponse> response = get("large");
        assertThat(response).isNotDone();
        assertThat(work).isEmpty();

        others.close();
        work.remove().run();
        assertThat(response.join().getKvs(0).getValue().size()).isEqualTo(100_000);
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_read_that_was_canceled_while_it_waited_for_memory_is_dropped() {
        put("large", 100_000);
        MessageMemory.Reservation others = memory.open();
        others.resize(MEMORY_BYTES);
        var canceled = new AtomicBoolean();
        var response =
                reader.range(
                        RangeRequest.newBuilder().setKey(key("large")).build(),
                        KvReader.Extent.FIRST_PIECE,
                        Caller.ofMember(Runnable::run).cancelable(canceled::get));

        canceled.set(true);
        others.close();
        work.remove().run();

        assertThatThrownBy(() -> response.toCompletableFuture().getNow(null))
                .hasMessageContaining("request canceled");
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_read_that_the_workers_refuse_fails_and_returns_its_memory() {
        var full =
                new ResponseBuilder(
                        memory,
                        task -> {
                            throw EtcdError.TOO_MANY_REQUESTS.exception();
                        });

        assertThat(full.buildLarge(room -> "read", 100_000, Runnable::run))
                .isCompletedExceptionally();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_small_value_is_read_in_any_case() {
        put("small", 100);
        memory.open().resize(MEMORY_BYTES);

        assertThat(get("small")).isCompleted();
    }

    @Test
    void many_keys_in_rocksdb_are_counted_by_a_worker_whatever_the_limit(@TempDir Path directory) {
        try (Engine engine =
                RocksDbEngine.open(directory, 0, KeyMetadata::ofRow, CacheLimits.NONE)) {
            var store = new MvccStore(engine);
            try (WriteBatch batch = engine.begin()) {
                WriteTxn txn = store.write(batch);
                for (int i = 0; i < 1000; i++) {
                    txn.put(ByteString.copyFromUtf8("a" + i), ByteString.EMPTY, 0);
                }
                txn.end();
                batch.commit();
            }
            RangeRequest first =
                    RangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("a"))
                            .setRangeEnd(ByteString.copyFromUtf8("b"))
                            .setLimit(1)
                            .build();

            var response = read(reader(store), first);
            assertThat(response).isNotDone();

            work.remove().run();
            assertThat(response.join().getCount()).isEqualTo(1000);
        }
    }

    @Test
    void keys_that_rocksdb_has_in_memory_are_counted_at_once(@TempDir Path directory) {
        try (Engine engine = RocksDbEngine.open(directory, 0, KeyMetadata::ofRow)) {
            write(engine, txn -> range(0, 1000).forEach(i -> txn.put(key("a" + i), key(""), 0)));
            RangeRequest first =
                    RangeRequest.newBuilder()
                            .setKey(key("a"))
                            .setRangeEnd(key("b"))
                            .setLimit(1)
                            .build();

            var response = read(reader(new MvccStore(engine)), first);

            assertThat(response).isCompleted();
            assertThat(response.join().getCount()).isEqualTo(1000);
        }
    }

    @Test
    void deleted_keys_in_rocksdb_are_passed_by_a_worker(@TempDir Path directory) {
        try (Engine engine =
                RocksDbEngine.open(directory, 0, KeyMetadata::ofRow, CacheLimits.NONE)) {
            var store = new MvccStore(engine);
            write(engine, txn -> txn.put(key("a"), key("v"), 0));
            write(engine, txn -> txn.put(key("az"), key("v"), 0));
            RangeRequest all =
                    RangeRequest.newBuilder().setKey(key("a")).setRangeEnd(key("b")).build();
            assertThat(read(reader(store), all)).isCompleted();
            write(engine, txn -> range(0, 1000).forEach(i -> txn.put(key("a" + i), key(""), 0)));
            write(engine, txn -> txn.deleteRange(key("a0"), key("aa"), deleted -> {}));

            RangeRequest.Builder last = all.toBuilder().setSortOrder(SortOrder.DESCEND);
            assertThat(readByWorker(store, all).getCount()).isEqualTo(2);
            assertThat(readByWorker(store, last.build()).getKvs(0).getKey()).isEqualTo(key("az"));
            assertThat(readByWorker(store, last.setCountOnly(true).build()).getCount())
                    .isEqualTo(2);
            assertThat(readByWorker(store, all.toBuilder().setRevision(2).build()).getCount())
                    .isOne();
            assertThat(memory.usedBytes()).isZero();
        }
    }

    @Test
    void the_compacted_versions_of_a_key_are_passed_by_a_worker(@TempDir Path directory) {
        try (Engine engine = RocksDbEngine.open(directory, 0, KeyMetadata::ofRow)) {
            write(engine, txn -> txn.put(key("a"), key("first"), 0));
            write(engine, txn -> txn.put(key("a"), key("second"), 0));
            try (WriteBatch batch = engine.begin()) {
                byte[] key = key("a").toByteArray();
                range(0, 1000).forEach(i -> batch.delete(Keyspace.INDEX, IndexKey.of(key, 1, i)));
                batch.commit();
            }
            RangeRequest past = RangeRequest.newBuilder().setKey(key("a")).setRevision(2).build();

            assertThat(readByWorker(new MvccStore(engine), past).getKvs(0).getValue())
                    .isEqualTo(key("first"));
        }
    }

    private static void write(Engine engine, Consumer<WriteTxn> change) {
        try (WriteBatch batch = engine.begin()) {
            WriteTxn txn = new MvccStore(engine).write(batch);
            change.accept(txn);
            txn.end();
            batch.commit();
        }
    }

    private static ByteString key(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private RangeResponse readByWorker(MvccStore store, RangeRequest request) {
        var response = read(reader(store), request);
        assertThat(response).isNotDone();
        work.remove().run();
        return response.join();
    }

    @Test
    void each_piece_of_a_large_range_is_read_by_a_worker() {
        put("a1", 100_000);
        put("a2", 100_000);
        RangeRequest.Builder request =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setRangeEnd(ByteString.copyFromUtf8("b"));

        var opened =
                reader.range(
                        request.build(),
                        KvReader.Extent.FIRST_PIECE,
                        Caller.ofMember(Runnable::run));
        assertThat(opened).isNotDone();

        work.remove().run();
        var piece = opened.toCompletableFuture().join().tail().next().toCompletableFuture();
        assertThat(piece).isNotDone();

        work.remove().run();
        assertThat(piece.join().keys().getKvs(0).getKey()).isEqualTo(key("a2"));
    }

    @Test
    void the_failure_of_a_worker_reaches_the_client_on_its_event_loop() {
        Queue<Runnable> eventLoop = new ArrayDeque<>();
        RangeRequest future =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setLimit(1)
                        .setRevision(100)
                        .build();

        var txn =
                TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder().setRequestRange(future))
                        .build();
        var opened = reader.txn(txn, KvReader.Extent.FIRST_PIECE, Caller.ofMember(eventLoop::add));
        work.remove().run();
        assertThat(opened).isNotDone();

        eventLoop.remove().run();
        assertThat(opened).isCompletedExceptionally();
    }

    private KvReader reader(MvccStore store) {
        return new KvReader(
                store,
                new ResponseBuilder(memory, work::add),
                new CorruptionGuard(cause -> {}),
                member.headers,
                member.stats,
                new TestEnvironment(member.timer).environment().timer(),
                new SharedCache(1 << 20).newShare());
    }

    private void put(String key, int valueBytes) {
        member.carryOut(
                Command.newBuilder()
                        .setPut(
                                PutRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8(key))
                                        .setValue(ByteString.copyFrom(new byte[valueBytes])))
                        .build());
    }

    private CompletableFuture<RangeResponse> get(String key) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return read(reader, request);
    }

    private static CompletableFuture<RangeResponse> read(KvReader reader, RangeRequest request) {
        return reader.range(request, KvReader.Extent.WHOLE, Caller.ofMember(Runnable::run))
                .thenApply(Listing::head)
                .toCompletableFuture();
    }
}
