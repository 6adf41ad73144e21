package io.metastore.watch;

import static io.metastore.metrics.Scrape.metric;
import static io.metastore.watch.WatchFixture.watch;
import static io.metastore.watch.WatchFixture.watchRange;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.log.LimitWarning;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.sharing.Budget;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Watchers take no more memory and time than they may, and miss no event for that. */
class WatchMemoryTest {
    private final FakeHistory history = new FakeHistory();
    private final ManualExecutor thread = new ManualExecutor();
    private final Budget memory = new Budget(() -> 10_000);
    private final Budget ofMember = new Budget(() -> 1000);
    private boolean overdue;
    private final WatchTime time =
            new WatchTime() {
                @Override
                public boolean isOverdue() {
                    return overdue;
                }
            };
    private final WatchHub hub =
            new WatchHub(
                    new WatchEnvironment(
                            history,
                            WatchFixture::header,
                            AmpleMemory.pages(thread),
                            new Random(1),
                            memory,
                            time,
                            new WatchQuota(
                                    ofMember.part(1, () -> Long.MAX_VALUE),
                                    new Budget(memory::limit))),
                    WatchLimits.defaults(),
                    history.revision());

    private FakeSink open(WatchCreateRequest.Builder watcher, int times) {
        var sink = new FakeSink();
        stream = hub.open(sink, thread);
        IntStream.range(0, times)
                .forEach(each -> stream.create(watcher.build(), WatchPermission.EVERYTHING));
        return sink;
    }

    private WatchStream stream;

    private void settle() {
        while (thread.runNext()) {
            /* Until nobody has anything left to do. */
        }
    }

    @Test
    void long_keys_count_and_usual_ones_always_pass() {
        long warnings = LimitWarning.WATCHED_KEYS.times();
        assertThat(open(watch("k".repeat(1200)), 3).take())
                .extracting(WatchResponse::getCancelReason)
                .containsExactly("", "", WatchStream.TOO_MANY_WATCHERS);
        assertThat(LimitWarning.WATCHED_KEYS.times()).isEqualTo(warnings + 1);
        WatchStream large = stream;
        assertThat(open(watch("k".repeat(200)), 100).take()).noneMatch(WatchResponse::getCanceled);

        large.close();

        assertThat(memory.used()).isZero();
    }

    @Test
    void events_that_wait_for_other_clients_keep_no_watcher_out() {
        memory.add(memory.limit());

        assertThat(open(watch("k".repeat(1200)), 1).take()).noneMatch(WatchResponse::getCanceled);
    }

    @Test
    void the_watchers_of_other_tenants_count_and_the_log_names_the_limit() {
        long warnings = LimitWarning.WATCHERS.times();
        ofMember.add(998);

        assertThat(open(watch("k"), 4).take())
                .map(WatchResponse::getCanceled)
                .containsExactly(false, false, true, true);

        assertThat(LimitWarning.WATCHERS.times()).isEqualTo(warnings + 2);
        stream.close();
        assertThat(ofMember.used()).isEqualTo(998);
    }

    @Test
    void a_client_that_does_not_read_gets_the_rest_from_the_history() {
        String key = "k".repeat(200);
        FakeSink sink = open(watch(key), 1);
        sink.setCredit(0);
        for (int write = 0; write < 500; write++) {
            hub.publish(history.write(key));
            settle();
        }
        assertThat(memory.used()).isBetween(10_000L, 10_500L);

        sink.setCredit(Long.MAX_VALUE);
        stream.onReady();
        settle();

        assertThat(sink.takeEvents()).hasSize(500).doesNotHaveDuplicates();
        assertThat(memory.used()).isZero();
    }

    @Test
    void the_stream_that_holds_most_ends() {
        List<FakeSink> sinks =
                List.of(open(watchRange("a", "b"), 1), open(watchRange("b", "c"), 1));
        sinks.forEach(sink -> sink.setCredit(0));

        hub.publish(history.write("a".repeat(15_000), "b".repeat(8000)));
        settle();

        hub.tick(0);
        settle();
        assertThat(sinks)
                .as("they may only be busy")
                .extracting(FakeSink::error)
                .containsOnlyNulls();
        hub.tick(Inbox.STALL_NANOS);
        settle();

        assertThat(sinks).extracting(FakeSink::error).containsExactly(EtcdError.STOPPED, null);
    }

    @Test
    void a_revision_with_too_many_events_for_its_watchers_is_read_from_the_history() {
        FakeSink sink = open(watchRange("k", "l"), 300);
        sink.take();

        hub.publish(
                history.write(
                        IntStream.range(0, 1000)
                                .mapToObj(key -> "k" + key)
                                .toArray(String[]::new)));

        assertThat(hub.visits()).isLessThan(2L * SyncedWatchers.FAN_OUT_MIN);
        assertThat(metric(hub.stats()::measure, "etcd_debugging_mvcc_pending_events_total"))
                .isZero();
        settle();
        assertThat(sink.take())
                .hasSize(300)
                .allMatch(response -> response.getEventsCount() == 1000)
                .extracting(WatchResponse::getWatchId)
                .doesNotHaveDuplicates();
    }

    @Test
    void the_watchers_of_a_tenant_that_has_used_up_its_time_read_the_history() {
        FakeSink sink = open(watch("k"), 1);
        overdue = true;

        hub.publish(history.write("k"));

        assertThat(metric(hub.stats()::measure, "etcd_debugging_mvcc_slow_watcher_total")).isOne();
        settle();
        assertThat(sink.takeEvents()).containsExactly("PUT k@2");
    }
}
