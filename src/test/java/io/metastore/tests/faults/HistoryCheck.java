package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.prefix;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Compares the responses that clients received with the final data of the members.
 *
 * <ul>
 *   <li>Every member returns the same events, one for each revision, without gaps.
 *   <li>They contain every acknowledged write at its acknowledged revision.
 *   <li>No write was applied twice: each value has at most one revision.
 *   <li>A watcher that was repeatedly disconnected received exactly these events.
 *   <li>Reads of current and old revisions match the events.
 * </ul>
 */
public final class HistoryCheck {
    private static final Duration CATCH_UP_MAX = Duration.ofSeconds(30);
    private static final int OLD_READS_MAX = 100;

    private final Cluster cluster;
    private final History history;
    private final long firstRevision;

    public HistoryCheck(Cluster cluster, History history, long firstRevision) {
        this.cluster = cluster;
        this.history = history;
        this.firstRevision = firstRevision;
    }

    /**
     * The load must have stopped, all members must be ready, and there must be no other writers.
     */
    void verify(Observer observer) {
        long lastRevision = lastRevision();
        List<Event> events = verifyEvents(observer, lastRevision);
        assertThat(events.stream().map(event -> event.getKv().getModRevision()).toList())
                .as("one event for each revision")
                .isEqualTo(LongStream.rangeClosed(firstRevision, lastRevision).boxed().toList());
    }

    /** The same, but there may be other writers of other keys. */
    public void verifyAmongOthers(Observer observer) {
        verifyEvents(observer, lastRevision());
    }

    private List<Event> verifyEvents(Observer observer, long lastRevision) {
        List<Event> events = replay(cluster.member(0), lastRevision);
        for (Member member : cluster.members()) {
            EventList.assertSame("replay of " + member, replay(member, lastRevision), events);
        }
        EventList.assertSame(
                "the watcher that went on after each break",
                observer.seenThrough(lastRevision, CATCH_UP_MAX),
                events);
        verifyAcknowledged(events);
        cluster.members().forEach(member -> verifyReads(member.client(), events));
        return events;
    }

    private long lastRevision() {
        // Writes with an unknown outcome may still be in progress. A later write ends the wait.
        // Each
        // attempt has its own value, because a failed one may have been applied too.
        int[] attempts = {0};
        return Await.answer(
                        () -> {
                            PutRequest last = put(Load.PREFIX + "last", "value 0/" + attempts[0]++);
                            return cluster.client().kv().put(last);
                        })
                .getHeader()
                .getRevision();
    }

    private List<Event> replay(Member member, long lastRevision) {
        return Observer.replay(member.client(), Load.PREFIX, firstRevision, lastRevision);
    }

    private void verifyAcknowledged(List<Event> events) {
        Map<Write, Long> carriedOut = new HashMap<>();
        for (Event event : events) {
            KeyValue kv = event.getKv();
            Write write = new Write(kv.getKey().toStringUtf8(), kv.getValue().toStringUtf8());
            Long before = carriedOut.put(write, kv.getModRevision());
            assertThat(before).as("earlier revision of " + write).isNull();
        }
        Map<Write, Long> lost = new HashMap<>(history.acknowledged());
        lost.entrySet().removeIf(entry -> entry.getValue().equals(carriedOut.get(entry.getKey())));
        assertThat(lost).as("acknowledged, but not there or at another revision").isEmpty();
    }

    private static void verifyReads(Client client, List<Event> events) {
        Map<String, KeyValue> newest = new HashMap<>();
        events.forEach(event -> newest.put(event.getKv().getKey().toStringUtf8(), event.getKv()));
        RangeResponse now = Await.answer(() -> client.kv().range(prefix(Load.PREFIX).build()));
        assertThat(Set.copyOf(now.getKvsList())).isEqualTo(Set.copyOf(newest.values()));

        int step = Math.max(1, events.size() / OLD_READS_MAX);
        for (int i = 0; i < events.size(); i += step) {
            KeyValue kv = events.get(i).getKv();
            String key = kv.getKey().toStringUtf8();
            RangeRequest then = get(key, kv.getModRevision());
            assertThat(Await.answer(() -> client.kv().range(then)).getKvsList())
                    .containsExactly(kv);
        }
    }

    /** For the output of the test. */
    public String summary() {
        return history.acknowledgedCount()
                + " writes acknowledged, "
                + history.unknownCount()
                + " unknown, on "
                + cluster.members().stream().map(Member::name).collect(Collectors.joining(","));
    }
}
