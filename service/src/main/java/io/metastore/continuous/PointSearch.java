package io.metastore.continuous;

import io.metastore.continuous.LocationException.Damage;
import io.metastore.feed.Changes;
import io.metastore.feed.Mark;
import io.metastore.feed.SegmentHeader;
import io.metastore.feed.TenantRoll;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the point that a user asks for, or says why there is none and what is nearest. */
public final class PointSearch {
    private final Catalog catalog;
    private final List<SegmentHeader> chapters;

    /**
     * @param timeline 0 for any
     */
    public PointSearch(Catalog catalog, long timeline) {
        this.catalog = catalog;
        this.chapters =
                catalog.chapters().stream()
                        .filter(chapter -> timeline == 0 || chapter.getTimeline() == timeline)
                        .toList();
        if (chapters.isEmpty()) {
            throw failure(
                    -1,
                    timeline == 0 ? "there is no base yet" : "there is no timeline " + timeline);
        }
    }

    /** The newest point. */
    public RestorePoint newest() {
        SegmentHeader last = chapters.get(chapters.size() - 1);
        if (damageAfter(chapters.size() - 1) != null) {
            throw failure(chapters.size() - 1, "");
        }
        return RestorePoint.endOf(last);
    }

    /**
     * The last mark of a tenant up to a time, however long before that it is.
     *
     * @param clusterId that of the tenant; 0 for any
     * @param millis {@link Long#MAX_VALUE} for its newest point
     */
    public static RestorePoint upTo(Catalog catalog, long clusterId, long millis)
            throws IOException {
        var search = new PointSearch(catalog, 0);
        int best = -1;
        long bestMillis = 0;
        for (int i = 0; i < search.chapters.size(); i++) {
            SegmentHeader chapter = search.chapters.get(i);
            boolean isNewest = millis == Long.MAX_VALUE;
            long reached = isNewest ? i : Math.min(millis, chapter.getLastMark().getTimeMillis());
            if ((clusterId == 0 || chapter.getPosition().getClusterId() == clusterId)
                    && chapter.getFirstMark().getTimeMillis() <= millis
                    && reached >= bestMillis) {
                best = i;
                bestMillis = reached;
            }
        }
        if (best < 0 || (!search.covers(best, millis) && search.damageAfter(best) != null)) {
            throw search.failure(
                    best, "it has no base of that time since it was added or restored");
        }
        return millis == Long.MAX_VALUE
                ? RestorePoint.endOf(search.chapters.get(best))
                : search.lastMark(best, millis);
    }

    /** A revision, from the oldest chapter that has it. */
    public RestorePoint at(long revision) throws IOException {
        SegmentHeader found = null;
        int before = -1;
        for (int i = 0; i < chapters.size(); i++) {
            SegmentHeader chapter = chapters.get(i);
            if (chapter.getPosition().getRevision() < revision) {
                before = i;
            } else if (chapter.getBase().getRevision() <= revision) {
                found = found == null ? chapter : found;
                if (found.getTimeline() != chapter.getTimeline()) {
                    throw new LocationException(
                            "timelines %d and %d both have a revision %d; choose one with --timeline"
                                    .formatted(
                                            found.getTimeline(), chapter.getTimeline(), revision));
                }
            }
        }
        if (found == null) {
            throw failure(before, "revision %d is not in the backup".formatted(revision));
        }
        return new RestorePoint(found, revision, 0, null, usersUntil(found, revision));
    }

    /** Users are known only at marks, so the one before a revision and the one after it count. */
    private long usersUntil(SegmentHeader chapter, long revision) throws IOException {
        long first = chapter.getBase().getFirstSegment();
        Predicate<SegmentHeader> holdsEvents =
                header -> header.getPosition().getRevision() >= revision;
        long events = firstWhere(first, chapter.getNumber(), holdsEvents);
        Predicate<SegmentHeader> holdsMark =
                header ->
                        header.getRun() != chapter.getRun()
                                || header.getLastMark().getRevision() >= revision;
        long mark = firstWhere(events, catalog.lastNumber(), holdsMark);
        for (long number : new long[] {events, mark}) {
            SegmentHeader header = readable(number);
            if (header != null
                    && header.getRun() == chapter.getRun()
                    && header.getUsersUntilMillis() != 0) {
                return header.getUsersUntilMillis();
            }
        }
        return 0;
    }

    /** The last mark up to a time. */
    public RestorePoint at(Instant time) throws IOException {
        long millis = time.toEpochMilli();
        List<RestorePoint> found = new ArrayList<>();
        int before = -1;
        for (int i = 0; i < chapters.size(); i++) {
            if (chapters.get(i).getFirstMark().getTimeMillis() <= millis) {
                before = i;
                if (covers(i, millis)) {
                    found.add(lastMark(i, millis));
                }
            }
        }
        if (found.isEmpty() && before >= 0) {
            TenantRoll roll = Rolls.of(catalog.location().cluster(), time);
            if (millis - Rolls.idleUntil(chapters.get(before), roll) <= Rolls.AGE_MILLIS_MAX) {
                return RestorePoint.endOf(chapters.get(before));
            }
        }
        if (found.isEmpty()) {
            throw failure(before, RestorePoint.show(time) + " is not in the backup");
        }
        List<String> choices = found.stream().map(PointSearch::flags).distinct().toList();
        if (choices.size() > 1) {
            throw new LocationException(
                    "the agent's clock was set back, and has shown %s more than once; choose %s"
                            .formatted(RestorePoint.show(time), String.join(" or ", choices)));
        }
        return found.get(0);
    }

    private static String flags(RestorePoint point) {
        return "--timeline %d --to-revision %d"
                .formatted(point.chapter().getTimeline(), point.revision());
    }

    private boolean covers(int index, long millis) {
        Mark next = markAfter(index);
        return millis <= chapters.get(index).getLastMark().getTimeMillis()
                || (next != null && millis < next.getTimeMillis());
    }

    /** The first mark of the next chapter, unless a gap is between. */
    private @Nullable Mark markAfter(int index) {
        return index + 1 < chapters.size()
                        && Catalog.isSeamless(chapters.get(index), chapters.get(index + 1))
                ? chapters.get(index + 1).getFirstMark()
                : null;
    }

    private RestorePoint lastMark(int index, long millis) throws IOException {
        SegmentHeader chapter = chapters.get(index);
        if (chapter.getLastMark().getTimeMillis() <= millis) {
            return point(chapter, chapter.getLastMark(), markAfter(index), chapter);
        }
        Predicate<SegmentHeader> isLater = header -> header.getLastMark().getTimeMillis() > millis;
        long late = firstWhere(chapter.getChapter(), chapter.getNumber(), isLater);
        SegmentHeader before = late == chapter.getChapter() ? null : readable(late - 1);
        if (before != null && before.getLastMark().getTimeMillis() == millis) {
            return point(chapter, before.getLastMark(), null, before);
        }
        try {
            Segment segment = catalog.location().segment(late);
            Mark mark = before == null ? chapter.getFirstMark() : before.getLastMark();
            SegmentHeader holder = before == null ? segment.header() : before;
            Mark next = null;
            for (Changes step : segment.changes()) {
                if (step.getTimeMillis() > 0 && next == null) {
                    var ofStep = Mark.newBuilder().setRevision(step.getRevision());
                    Mark seen = ofStep.setTimeMillis(step.getTimeMillis()).build();
                    if (seen.getTimeMillis() > millis) {
                        next = seen;
                    } else {
                        mark = seen;
                        holder = segment.header();
                    }
                }
            }
            return point(chapter, mark, next, holder);
        } catch (Damage e) {
            SegmentHeader earlier = index == 0 ? null : chapters.get(index - 1);
            throw new LocationException(
                    e.getMessage() + RestorePoint.lastGood(before == null ? earlier : before));
        }
    }

    private static RestorePoint point(
            SegmentHeader chapter, Mark mark, @Nullable Mark next, SegmentHeader holder) {
        long usersUntil = holder.getUsersUntilMillis();
        return new RestorePoint(
                chapter, mark.getRevision(), mark.getTimeMillis(), next, usersUntil);
    }

    /**
     * A binary search in which damaged segments count as too late, as they may not be needed.
     * Returns {@code last} if no earlier one is late.
     */
    private long firstWhere(long first, long last, Predicate<SegmentHeader> isLate)
            throws IOException {
        long late = last;
        for (long low = first; low < late; ) {
            long middle = (low + late) >>> 1;
            SegmentHeader header = readable(middle);
            if (header == null || isLate.test(header)) {
                late = middle;
            } else {
                low = middle + 1;
            }
        }
        return late;
    }

    private @Nullable SegmentHeader readable(long number) throws IOException {
        try {
            return catalog.location().segment(number).header();
        } catch (Damage e) {
            return null;
        }
    }

    private @Nullable String damageAfter(int index) {
        var next = catalog.damage().higherEntry(index < 0 ? 0 : chapters.get(index).getNumber());
        boolean last = index + 1 == chapters.size();
        long end = last ? Long.MAX_VALUE : chapters.get(index + 1).getChapter();
        return next != null && next.getKey() < end ? next.getValue() : null;
    }

    /**
     * @param before the chapter before the wanted point; -1 if there is none
     */
    private LocationException failure(int before, String otherwise) {
        String damage = damageAfter(before);
        String message =
                (damage == null ? otherwise : damage)
                        + (before < 0 ? "" : RestorePoint.lastGood(chapters.get(before)));
        if (before + 1 < chapters.size()) {
            SegmentHeader next = chapters.get(before + 1);
            boolean sameBase = before >= 0 && chapters.get(before).getBase().equals(next.getBase());
            Mark first = next.getFirstMark();
            long revision = sameBase ? first.getRevision() : next.getBase().getRevision();
            String time = RestorePoint.show(RestorePoint.secondOf(first.getTimeMillis()));
            message +=
                    "; the next good point is revision %d, or by time %s".formatted(revision, time);
        }
        return new LocationException(message);
    }
}
