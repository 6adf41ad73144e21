package io.metastore.watch;

import io.metastore.api.mvccpb.KeyValue;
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

    /** Takes memory for one page, and reads it. Called by {@link PageReads}. */
    Result read(WatchEnvironment environment, WatchLimits limits, AnswerRoom room) {
        PageReads reads = environment.pageReads();
        int pageBytes = (int) Math.min(limits.catchUpBytesMax(), reads.pageBytes());
        var memory = new PageRoom(room, pageBytes, limits.catchUpBytesMax());
        RangeIndex<Member> all = index();
        var previous = new PreviousVersions(change -> wantsPrevious(all, change), memory);
        HistoryPage page = environment.history().read(request(limits, pageBytes), previous);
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
        List<Delivery> deliveries = deliveries(page, index, limits);
        long bytes =
                deliveries.isEmpty()
                        ? 0
                        : page.changes().stream().mapToLong(CatchUp::memoryBytes).sum()
                                + events * LISTED_BYTES;
        memory.settle(Math.min(bytes, reads.countedBytesMax()));
        return new Result(served, deliveries, page.nextRevision());
    }

    private static long memoryBytes(Change change) {
        KeyValue previous = change.prevKv();
        return (long) AnswerRoom.VERSION_BYTES
                + change.kv().getSerializedSize()
                + (previous == null ? 0 : previous.getSerializedSize());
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

    private HistoryRequest request(WatchLimits limits, int pageBytes) {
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
                pageBytes,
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
