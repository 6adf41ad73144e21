package io.metastore.watch;

import static io.metastore.metrics.Scrape.metric;
import static io.metastore.mvcc.StoreFixture.bytes;
import static io.metastore.watch.WatchFixture.watch;
import static io.metastore.watch.WatchFixture.watchRange;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.log.LimitWarning;
import io.metastore.mvcc.StoreFixture;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.node.kv.MessageMemory;
import io.metastore.node.kv.WatchPages;
import io.metastore.turns.Budget;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A revision whose previous values are many times a page of history. */
final class LargeRevisionTest {
    private static final int KEYS = 20;
    private static final int VALUE_BYTES = 1_000_000;
    private static final long ENOUGH_BYTES = 64 << 20;

    /** Revision 2 puts the keys, 3 puts a small one among them, 4 deletes all, 5 puts another. */
    private static final long DELETION = 4;

    private final StoreFixture data = new StoreFixture();
    private final FakeSink sink = new FakeSink();
    private final ManualExecutor threads = new ManualExecutor();
    private final AtomicLong nanos = new AtomicLong();
    private final long warnings = LimitWarning.PREVIOUS_VALUES.times();
    private MessageMemory memory;
    private WatchStream stream;

    private void start(long memoryBytes) {
        var value = bytes("v".repeat(VALUE_BYTES));
        data.write(
                txn -> {
                    for (int i = 0; i < KEYS; i++) {
                        txn.put(bytes("large/" + i), value, 0);
                    }
                });
        data.put("large/small", "1");
        data.write(txn -> txn.deleteRange(bytes("large/"), bytes("large0"), deleted -> {}));
        data.put("z", "1");
        memory = new MessageMemory(memoryBytes, 1, 1, nanos::get);
        var environment =
                new WatchEnvironment(
                        new StoredHistory(data.store),
                        WatchFixture::header,
                        new WatchPages(memory, threads),
                        new Random(1),
                        new Budget(() -> Long.MAX_VALUE),
                        WatchTime.FREE,
                        AmpleMemory.watchers());
        stream = new WatchHub(environment, WatchLimits.defaults(), 5).open(sink, threads);
    }

    private static WatchCreateRequest.Builder large() {
        return watchRange("large/", "large0").setPrevKv(true);
    }

    private void create(long id, WatchCreateRequest.Builder request) {
        stream.create(
                request.setWatchId(id).setStartRevision(DELETION - 1).build(),
                WatchPermission.EVERYTHING);
    }

    private void settle() {
        while (threads.runNext()) {
            // Until nobody has anything left to do.
        }
    }

    private List<Event> events(long id) {
        return sink.responses().stream()
                .filter(response -> response.getWatchId() == id)
                .flatMap(response -> response.getEventsList().stream())
                .toList();
    }

    private void assertWhole() {
        assertThat(events(1)).hasSize(1 + KEYS + 1);
        assertThat(events(1))
                .filteredOn(event -> event.getPrevKv().getValue().size() == VALUE_BYTES)
                .hasSize(KEYS);
        assertThat(memory.usedBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void every_event_has_its_previous_value(boolean fragments) {
        start(ENOUGH_BYTES);

        create(1, large().setFragment(fragments));
        settle();

        assertWhole();
        assertThat(sink.responses().stream().anyMatch(WatchResponse::getFragment))
                .isEqualTo(fragments);
    }

    @Test
    void a_watcher_waits_for_memory_as_long_as_it_takes() {
        start(ENOUGH_BYTES);
        try (var others = memory.open()) {
            others.resize(ENOUGH_BYTES);
            create(1, large());
            settle();
            nanos.set(1_000_000_000);
            memory.tick();
            settle();
            assertThat(metric(memory::measure, "metastore_message_memory_refusals_total")).isOne();
            assertThat(events(1)).hasSize(1);
        }
        settle();

        assertWhole();
    }

    @Test
    void values_that_a_client_does_not_read_take_memory_until_it_leaves() {
        start(ENOUGH_BYTES);
        sink.setCredit(3);

        create(1, large().setFragment(true));
        settle();
        assertThat(memory.usedBytes()).isGreaterThan((long) KEYS * VALUE_BYTES);
        stream.close();

        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void only_the_watcher_whose_values_can_never_fit_is_canceled_after_its_earlier_events() {
        start(ENOUGH_BYTES / 2);
        sink.setCredit(0);
        create(2, watchRange("large/", "large0"));
        create(1, large());
        create(3, large().addFilters(FilterType.NODELETE));
        create(4, watch("large/7").setPrevKv(true));
        create(5, watch("z").setPrevKv(true));

        sink.setCredit(Long.MAX_VALUE);
        stream.onReady();
        settle();

        assertThat(sink.responses())
                .filteredOn(WatchResponse::getCanceled)
                .singleElement()
                .satisfies(
                        canceled -> {
                            assertThat(canceled.getWatchId()).isOne();
                            assertThat(canceled.getCancelReason())
                                    .contains("too large at revision 4", "message-memory-bytes");
                        });
        assertThat(LimitWarning.PREVIOUS_VALUES.times()).isEqualTo(warnings + 1);
        assertThat(events(1)).map(FakeSink::text).containsExactly("PUT large/small@3");
        assertThat(events(2)).hasSize(1 + KEYS + 1);
        assertThat(events(3)).hasSize(1);
        assertThat(events(4).get(0).getPrevKv().getValue().size()).isEqualTo(VALUE_BYTES);
        assertThat(events(5)).hasSize(1);
        assertThat(memory.usedBytes()).isZero();
    }
}
