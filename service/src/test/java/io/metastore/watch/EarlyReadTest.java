package io.metastore.watch;

import static io.metastore.watch.WatchFixture.watch;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.node.kv.WatchPages;
import io.metastore.node.limits.MessageMemory;
import io.metastore.sharing.Budget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream that is far behind reads a page of four revisions while it sends the one before. */
final class EarlyReadTest {
    private static final int MEMORY_BYTES = 64 << 20;
    private static final String LONG_KEY = "b".repeat(20_000);
    private static final int LAST_REVISION = 21;

    private final FakeHistory history = new FakeHistory();
    private final FakeSink sink = new FakeSink();
    private final ManualExecutor eventLoop = new ManualExecutor();
    private final ManualExecutor reader = new ManualExecutor();
    private MessageMemory memory = new MessageMemory(MEMORY_BYTES, 1, 1, () -> 0);
    private WatchHub hub;
    private WatchStream stream;

    private void open() {
        IntStream.range(1, LAST_REVISION).forEach(i -> history.write("a", LONG_KEY));
        var environment =
                new WatchEnvironment(
                        history,
                        WatchFixture::header,
                        new WatchPages(memory, reader),
                        new Random(1),
                        new Budget(() -> Long.MAX_VALUE),
                        WatchTime.FREE,
                        AmpleMemory.watchers());
        hub = new WatchHub(environment, WatchFixture.limits(2), LAST_REVISION);
        stream = hub.open(sink, eventLoop);
    }

    private void create(String key, long revision) {
        stream.create(watch(key).setStartRevision(revision).build(), WatchPermission.EVERYTHING);
    }

    private void stall() {
        stall("a");
    }

    /** The client takes the answer to its request and the first page, and then nothing. */
    private void stall(String key) {
        open();
        sink.setCredit(2);
        create(key, 2);
        settle();
    }

    private void resume() {
        sink.setCredit(Long.MAX_VALUE);
        stream.onReady();
        settle();
    }

    private void settle() {
        while (eventLoop.runNext() || reader.runNext()) {
            // Until nobody has anything left to do.
        }
    }

    private List<Long> pagesRead() {
        return history.queries().stream().map(HistoryRequest::fromRevision).toList();
    }

    private static List<String> eventsThrough(int last) {
        return IntStream.rangeClosed(2, last).mapToObj(revision -> "PUT a@" + revision).toList();
    }

    @Test
    void one_page_is_read_while_the_client_is_busy_and_none_twice() {
        stall();
        assertThat(pagesRead()).containsExactly(2L, 6L);

        resume();

        assertThat(pagesRead()).containsExactly(2L, 6L, 10L, 14L, 18L);
        assertThat(sink.takeEvents()).isEqualTo(eventsThrough(LAST_REVISION));
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void that_page_takes_memory_until_the_client_leaves() {
        stall(LONG_KEY);
        assertThat(memory.usedBytes()).isBetween(4L * LONG_KEY.length(), 1L << 20);

        stream.close();

        assertThat(memory.usedBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {MEMORY_BYTES, 1 << 20})
    void with_little_free_memory_each_page_waits_for_the_client(int memoryBytes) {
        memory = new MessageMemory(memoryBytes, 1, 1, () -> 0);
        try (var others = memory.open()) {
            others.resize(memoryBytes == MEMORY_BYTES ? MEMORY_BYTES / 4 : 0);
            stall();
            assertThat(pagesRead()).containsExactly(2L);

            resume();
        }

        assertThat(sink.error()).isNull();
        assertThat(sink.takeEvents()).isEqualTo(eventsThrough(LAST_REVISION));
    }

    @Test
    void hundreds_of_slow_streams_stay_within_the_memory_and_all_finish() {
        memory = new MessageMemory(4 << 20, 1, 1, () -> 0);
        open();
        Map<FakeSink, WatchStream> streams = new LinkedHashMap<>();
        for (int i = 0; i < 300; i++) {
            var client = new FakeSink();
            streams.put(client, hub.open(client, eventLoop));
            streams.get(client)
                    .create(
                            watch(LONG_KEY).setStartRevision(2).build(),
                            WatchPermission.EVERYTHING);
            client.setCredit(0);
        }
        settle();

        assertThat(memory.usedBytes()).isBetween(2L << 20, 3L << 20);

        streams.forEach(
                (client, its) -> {
                    client.setCredit(Long.MAX_VALUE);
                    its.onReady();
                });
        settle();
        assertThat(streams.keySet())
                .allMatch(client -> client.takeEvents().size() == LAST_REVISION - 1);
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_watcher_that_has_missed_little_does_not_wait_for_memory() {
        open();
        try (var others = memory.open()) {
            others.resize(MEMORY_BYTES);
            create("a", 2);
            settle();
        }

        assertThat(sink.takeEvents()).isEqualTo(eventsThrough(LAST_REVISION));
    }

    @Test
    void a_live_event_does_not_wait_for_the_memory_of_the_page_behind_it() {
        open();
        create(LONG_KEY, 0);
        create("a", 2);
        reader.runNext();
        while (eventLoop.runNext()) {
            // Sends the first page, and asks for the second.
        }
        sink.take();
        hub.publish(history.write(LONG_KEY));
        reader.runNext();
        try (var others = memory.open()) {
            others.resize(MEMORY_BYTES);
            settle();

            assertThat(sink.takeEvents()).startsWith("PUT " + LONG_KEY + "@22", "PUT a@6");
        }
    }

    @Test
    void a_compaction_cancels_the_watcher_after_the_pages_that_it_has() {
        stall();
        history.compact(LAST_REVISION);

        resume();

        List<WatchResponse> responses = List.copyOf(sink.responses());
        assertThat(responses.get(responses.size() - 1).getCompactRevision())
                .isEqualTo(LAST_REVISION);
        assertThat(sink.takeEvents()).isEqualTo(eventsThrough(9));
        assertThat(memory.usedBytes()).isZero();
    }
}
