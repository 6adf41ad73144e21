package io.metastore.watch;

import static io.metastore.metrics.Scrape.metric;
import static io.metastore.mvcc.StoreFixture.bytes;
import static io.metastore.watch.WatchFixture.watch;
import static io.metastore.watch.WatchFixture.watchRange;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.WatchCancelRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.log.LimitWarning;
import io.metastore.mvcc.HeldState;
import io.metastore.mvcc.StoreFixture;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.node.kv.WatchPages;
import io.metastore.node.limits.MessageMemory;
import io.metastore.node.runtime.HeldSnapshot;
import io.metastore.sharing.Budget;
import java.util.ArrayList;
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
    private static final long ENOUGH_BYTES = 8 << 20;

    /** Revision 2 puts the keys, 3 puts a small one among them, 4 deletes all, 5 puts another. */
    private static final long DELETION = 4;

    private final StoreFixture data = new StoreFixture();
    private final FakeSink sink = new FakeSink();
    private final ManualExecutor threads = new ManualExecutor();
    private final AtomicLong nanos = new AtomicLong();
    private final long warnings = LimitWarning.PREVIOUS_VALUES.times();
    private final List<HeldSnapshot> held = new ArrayList<>();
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
                        new StoredHistory(data.store, held),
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

    /** Stops in the middle of the deletion. */
    private void stopWithin(boolean fragments) {
        start(ENOUGH_BYTES);
        sink.setCredit(5);
        create(1, large().setFragment(fragments));
        settle();
    }

    private void readOn() {
        sink.setCredit(Long.MAX_VALUE);
        stream.onReady();
        settle();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_client_that_stops_holds_no_memory_and_is_not_overtaken_by_a_compaction(
            boolean fragments) {
        stopWithin(fragments);
        assertThat(memory.usedBytes()).isZero();

        data.compact(DELETION + 1);
        readOn();

        assertWhole();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void other_responses_wait_until_the_revision_is_complete(boolean fragments) {
        stopWithin(fragments);

        stream.cancel(WatchCancelRequest.newBuilder().setWatchId(1).build());
        create(2, large().setFragment(fragments));
        readOn();

        assertWhole();
        assertThat(events(2).equals(events(1))).isTrue();
        assertThat(sink.responses()).map(WatchResponse::getWatchId).isSorted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_stream_ends_if_the_rest_is_compacted_after_its_state_was_released(boolean fragments) {
        stopWithin(fragments);

        held.forEach(HeldState::close);
        data.compact(DELETION);
        readOn();

        assertThat(sink.error()).isEqualTo(EtcdError.STOPPED);
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_client_that_leaves_releases_the_state() {
        stopWithin(false);

        stream.close();

        assertThat(held).singleElement().matches(HeldSnapshot::isClosed);
    }

    @Test
    void only_the_watcher_with_an_event_that_can_never_fit_is_canceled_after_its_earlier_events() {
        start(2 * VALUE_BYTES);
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
