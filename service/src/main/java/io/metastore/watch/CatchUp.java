package io.metastore.watch;

import io.metastore.api.EtcdError;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.Change;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.HistorySpans;
import io.metastore.mvcc.PreviousVersions;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One read of history, shared by watchers of a stream whose cursors are close together.
 *
 * @param members the watchers with their cursors; not empty
 * @param hubRevision the hub's revision when the read was planned
 */
record CatchUp(List<Member> members, long hubRevision) {
    /** The events of one read for all its watchers together, unless a single one has more. */
    private static final int FAN_OUT_MAX = 1 << 18;

    /** What an event takes in the lists of a watcher. */
    private static final int LISTED_BYTES = 4;

    /** Previous versions that take more are not read at once, but as a {@link LargeRevision}. */
    private static final long PREVIOUS_BYTES_MAX = 8 << 20;

    CatchUp {
        members = List.copyOf(members);
    }

    /**
     * Plans a read for the first unsynced watcher and others with a similar cursor. Looks at a
     * limited number of watchers.
     *
     * @return null if there are no unsynced watchers
     */
    static @Nullable CatchUp next(
            Collection<Watcher> unsynced, long hubRevision, WatchLimits limits) {
        if (unsynced.isEmpty()) {
            return null;
        }
        List<Member> members = new ArrayList<>();
        long head = 0;
        int seen = 0;
        for (Watcher watcher : unsynced) {
            if (seen++ == limits.catchUpWatchersMax()) {
                break;
            }
            long cursor = watcher.cursor();
            head = members.isEmpty() ? cursor : head;
            if (cursor >= head && cursor - head < limits.catchUpRevisionsMax()) {
                HistorySpans spans = Objects.requireNonNullElse(watcher.spans(), HistorySpans.ALL);
                members.add(new Member(watcher, cursor, spans));
            }
        }
        return members.isEmpty() ? null : new CatchUp(members, hubRevision);
    }

    /** Reads one page. An early one takes memory for its changes. Called by {@link PageReads}. */
    Result read(History history, WatchLimits limits, AnswerRoom room, boolean early) {
        RangeIndex<Member> all = index();
        var previous = new PreviousVersions(change -> wantsPrevious(all, change), limited(room));
        HistoryPage page = history.read(request(limits), previous);
        if (page.nextRevision() <= fromRevision() || page.nextRevision() > toRevision() + 1) {
            throw new IllegalStateException(
                    "history covered up to revision %d when asked for %d to %d"
                            .formatted(page.nextRevision(), fromRevision(), toRevision()));
        }
        // The others read it again.
        CatchUp served = this;
        RangeIndex<Member> index = all;
        long events = events(page, index);
        while (events > FAN_OUT_MAX && served.members.size() > 1) {
            served = new CatchUp(members.subList(0, served.members.size() / 2), hubRevision);
            index = served.index();
            events = events(page, index);
        }
        List<Change> held = early ? page.changes() : List.of();
        long bytes = held.stream().mapToLong(one -> one.event(true).getSerializedSize()).sum();
        room.take(bytes + (served.members.size() > 1 ? events * LISTED_BYTES : 0));
        return new Result(served, deliveries(page, index, limits), page.nextRevision());
    }

    private static AnswerRoom limited(AnswerRoom room) {
        var taken = new AtomicLong();
        return bytes -> {
            if (taken.addAndGet(bytes) > PREVIOUS_BYTES_MAX) {
                throw EtcdError.ANSWER_TOO_LARGE.exception();
            }
            room.take(bytes);
        };
    }

    private RangeIndex<Member> index() {
        RangeIndex<Member> index = new RangeIndex<>();
        members.forEach(member -> index.add(member.watcher().spec().range(), member));
        return index;
    }

    /** Counts little further than {@link #FAN_OUT_MAX}. */
    private static long events(HistoryPage page, RangeIndex<Member> index) {
        long[] events = {0};
        for (int i = 0; i < page.changes().size() && events[0] <= FAN_OUT_MAX; i++) {
            index.forEachMatch(page.changes().get(i).kv().getKey(), member -> events[0]++);
        }
        return events[0];
    }

    /** The same read for only its first watcher. */
    CatchUp first() {
        return new CatchUp(members.subList(0, 1), hubRevision);
    }

    /** The first revision to read. */
    long fromRevision() {
        return members.stream().mapToLong(Member::cursor).min().orElseThrow();
    }

    /** The last revision to read. */
    long toRevision() {
        return members.stream()
                .mapToLong(member -> member.spans().through())
                .reduce(hubRevision, Math::min);
    }

    private HistoryRequest request(WatchLimits limits) {
        KeyRange range =
                members.stream()
                        .map(member -> member.watcher().spec().range())
                        .reduce(KeyRange::cover)
                        .orElseThrow();
        return new HistoryRequest(
                range,
                fromRevision(),
                toRevision(),
                members.stream().anyMatch(member -> member.watcher().spec().prevKv()),
                limits.catchUpRevisionsMax(),
                limits.catchUpBytesMax(),
                members.stream().map(Member::spans).distinct().toList());
    }

    /** A read covers the keys between the ranges of its watchers too. */
    private static boolean wantsPrevious(RangeIndex<Member> index, Change change) {
        boolean[] wanted = {false};
        index.forEachMatch(
                change.kv().getKey(),
                member -> wanted[0] |= member.wants(change) && member.watcher().spec().prevKv());
        return wanted[0];
    }

    private static List<Delivery> deliveries(
            HistoryPage page, RangeIndex<Member> index, WatchLimits limits) {
        List<Delivery> deliveries = new ArrayList<>();
        Map<Watcher, Delivery> last = new HashMap<>();
        for (Change change : page.changes()) {
            SharedEvent event = new SharedEvent(change);
            long revision = change.revision();
            index.forEachMatch(
                    change.kv().getKey(),
                    member -> {
                        Watcher watcher = member.watcher();
                        if (!member.wants(change)) {
                            return;
                        }
                        Delivery delivery = last.get(watcher);
                        if (delivery == null || !delivery.accepts(revision, limits)) {
                            delivery = new Delivery(watcher);
                            last.put(watcher, delivery);
                            deliveries.add(delivery);
                        }
                        delivery.add(revision, event.forWatcher(watcher));
                    });
        }
        last.values().forEach(delivery -> delivery.coverThrough(page.nextRevision() - 1));
        return deliveries;
    }

    /** A watcher with its cursor and its spans when the read was planned. */
    record Member(Watcher watcher, long cursor, HistorySpans spans) {
        boolean wants(Change change) {
            return change.revision() >= cursor && watcher.spec().wants(change.type());
        }
    }

    /**
     * The result of a read.
     *
     * @param request the read
     * @param deliveries the events in order
     * @param nextRevision the first revision that was not read
     */
    record Result(CatchUp request, List<Delivery> deliveries, long nextRevision) {}
}
