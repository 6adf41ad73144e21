package io.metastore.watch;

import static io.metastore.mvcc.StoreFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.SeedSource;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.engine.Cursor;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import io.metastore.mvcc.Change;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.StoreFixture;
import io.metastore.mvcc.WriteTxn;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many watchers begin in the past of a real store. Work is counted in the rows that are read. */
final class ResumeTest {
    private static final int PAGE = 20;
    private static final int REVISIONS = 3000;
    private static final int CLIENTS = 100;

    private final StoreFixture data = new StoreFixture();
    private final ManualExecutor replays = new ManualExecutor();
    private final ManualExecutor eventLoop = new ManualExecutor();
    private final WatchEnvironment environment =
            WatchFixture.environment(
                    new StoredHistory(new MvccStore(counting(Engine.class, data.engine))), replays);
    private final WatchHub hub =
            new WatchHub(
                    environment,
                    new WatchLimits(
                            1000, 1000, 8, 1 << 22, 1 << 20, PAGE, 1 << 20, 4, 1 << 20, 1000, 1),
                    1);
    private final List<Change> written = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private long rows;

    @ParameterizedTest
    @CsvSource({
        "small, 0, 1",
        "small, 7, 1",
        "own%d, 7, 1",
        "medium, 7, 1",
        "large, 0, 2",
        "large, 7, 2"
    })
    void quiet_watchers_together_read_no_more_than_a_few_would(
            String name, int apart, int scansMax) {
        fill();
        for (int i = 0; i < CLIENTS; i++) {
            new Client().watch(folder(name.formatted(i), 3 + (long) apart * (CLIENTS - i)));
        }
        put(name.formatted(0) + "/new");

        settle();

        assertThat(rows).isLessThan((long) scansMax * REVISIONS);
        clients.forEach(Client::assertComplete);
    }

    @Test
    void a_stream_does_not_read_the_keys_between_its_watchers() {
        fill();
        new Client().watch(folder("a", 3)).watch(folder("z", 3));

        settle();

        assertThat(rows).isLessThan(PAGE);
    }

    @Test
    void one_large_revision_of_other_keys_is_not_read_for_each_watcher() {
        for (int i = 0; i < CLIENTS; i++) {
            new Client().watch(folder("small", 2));
        }
        data.write(txn -> putMany(txn, "busy/", REVISIONS));

        hub.reset(2);
        settle();

        assertThat(rows).isLessThan(2L * REVISIONS);
    }

    @ParameterizedTest
    @CsvSource({"busy, false", "large, false", "large, true"})
    void those_far_behind_do_not_delay_one_that_has_missed_little(String name, boolean sameStream) {
        fill();
        for (int i = 0; i < CLIENTS; i++) {
            new Client().watch(folder(name, 3));
        }
        steps(5);
        put("prompt/key");

        Client prompt = sameStream ? clients.get(CLIENTS - 1) : new Client();
        prompt.watch(folder("prompt", hub.revision() - 5));
        steps(6);

        assertThat(prompt.sink.takeEvents()).containsExactly("PUT prompt/key@" + hub.revision());
    }

    @Test
    void a_quiet_watcher_catches_up_although_the_store_changes_during_each_read() {
        put("busy/key");
        new Client().watch(folder("small", 1));

        put("busy/key");
        steps(1);

        assertThat(hub.stats().slowWatchers()).isZero();
    }

    @Test
    void a_compaction_during_the_search_cancels_only_those_who_need_its_revisions() {
        fill();
        Client late = new Client().watch(folder("large", 3));
        Client safe = new Client().watch(folder("large", 2500));
        steps(3);

        data.compactFully(2000);
        put("large/new");
        settle();

        assertThat(late.sink.responses())
                .map(WatchResponse::getCompactRevision)
                .containsExactly(0L, 2000L);
        safe.assertComplete();
    }

    @Test
    void the_search_ends_when_its_clients_leave() {
        fill();
        new Client().watch(folder("large", 3)).watch(folder("busy", 3));
        steps(3);

        clients.get(0).stream.close();
        settle();

        assertThat(rows).isLessThan(REVISIONS / 2);
        assertThat(hub.stats().watchers()).isZero();
    }

    @ParameterizedTest
    @SeedSource(50)
    void every_watcher_gets_exactly_its_events(long seed) {
        var random = new Random(seed);
        for (int i = 0; i < 8; i++) {
            new Client().watch(anyWatcher(random));
        }
        for (int step = 0; step < 1500; step++) {
            if (random.nextInt(25) == 0) {
                clients.get(random.nextInt(clients.size())).watch(anyWatcher(random));
            }
            switch (random.nextInt(3)) {
                case 0 -> write(txn -> anyChanges(txn, random));
                case 1 -> replays.runNext();
                default -> eventLoop.runNext();
            }
        }
        settle();

        clients.forEach(Client::assertComplete);
    }

    private WatchCreateRequest.Builder anyWatcher(Random random) {
        var request = folder("f" + random.nextInt(12), 1 + random.nextLong(hub.revision()));
        return switch (random.nextInt(6)) {
            case 0 -> request.setKey(request.getKey().concat(bytes("0"))).clearRangeEnd();
            case 1 -> request.setRangeEnd(WatchFixture.OPEN_END);
            case 2 -> request.addFilters(FilterType.NOPUT);
            default -> request;
        };
    }

    private static void anyChanges(WriteTxn txn, Random random) {
        for (int number : random.ints(3, 0, 1 + random.nextInt(12)).distinct().toArray()) {
            String name = "f" + number;
            if (random.nextInt(5) == 0) {
                txn.deleteRange(bytes(name + "/"), bytes(name + "0"), deleted -> {});
            } else {
                putMany(
                        txn,
                        name + "/" + "k".repeat(random.nextBoolean() ? 0 : 120 + number),
                        1 + random.nextInt(4));
            }
        }
    }

    private static WatchCreateRequest.Builder folder(String name, long from) {
        return WatchFixture.watchRange(name + "/", name + "0").setStartRevision(from);
    }

    private void fill() {
        write(
                txn -> {
                    putMany(txn, "small/", 3);
                    putMany(txn, "medium/", 400);
                    putMany(txn, "large/", 1000);
                });
        for (int i = 0; i < REVISIONS; i++) {
            put("busy/" + i % 50);
        }
    }

    private static void putMany(WriteTxn txn, String prefix, int keys) {
        for (int i = 0; i < keys; i++) {
            txn.put(bytes(prefix + i), bytes("v"), 0);
        }
    }

    private void put(String key) {
        write(txn -> txn.put(bytes(key), bytes("v"), 0));
    }

    private void write(Consumer<WriteTxn> work) {
        List<Change> changes = data.write(work);
        written.addAll(changes);
        hub.publish(changes);
    }

    private void steps(int count) {
        for (int step = 0; step < count; step++) {
            replays.runNext();
            while (eventLoop.runNext()) {
                // The clients are fast.
            }
        }
    }

    private void settle() {
        while (eventLoop.runNext() || replays.runNext()) {
            // Until nobody has anything left to do.
        }
        assertThat(hub.stats().slowWatchers()).isZero();
        assertThat(environment.memory().used()).isZero();
    }

    /** Counts the moves of all cursors that come from an engine. */
    private <T> T counting(Class<T> type, T real) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("next") || method.getName().equals("skipTo")) {
                        rows++;
                    }
                    Object result = method.invoke(real, arguments);
                    if (result instanceof Snapshot snapshot) {
                        return counting(Snapshot.class, snapshot);
                    }
                    return result instanceof Cursor cursor
                            ? counting(Cursor.class, cursor)
                            : result;
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private final class Client {
        final FakeSink sink = new FakeSink();
        final WatchStream stream = hub.open(sink, eventLoop);
        private final List<WatchCreateRequest> requests = new ArrayList<>();

        Client() {
            clients.add(this);
        }

        Client watch(WatchCreateRequest.Builder request) {
            requests.add(request.setWatchId(requests.size() + 1L).build());
            stream.create(request.build(), WatchPermission.EVERYTHING);
            return this;
        }

        void assertComplete() {
            for (WatchCreateRequest request : requests) {
                WatcherSpec spec = WatcherSpec.of(request);
                var expected =
                        written.stream()
                                .filter(change -> change.revision() >= spec.startRevision())
                                .filter(change -> spec.wants(change.type()))
                                .filter(change -> spec.range().contains(change.kv().getKey()))
                                .map(change -> change.event(false));
                var received =
                        sink.responses().stream()
                                .filter(response -> response.getWatchId() == request.getWatchId())
                                .flatMap(response -> response.getEventsList().stream());
                assertThat(received.toList()).isEqualTo(expected.toList());
            }
        }
    }
}
