package io.metastore.continuous;

import io.metastore.continuous.LocationException.Damage;
import io.metastore.feed.Changes;
import io.metastore.feed.Mark;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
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

    /** A revision, from the oldest chapter that has it. */
    public RestorePoint at(long revision) {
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
        return new RestorePoint(found, revision, 0);
    }

    /** The last mark up to a time. */
    public RestorePoint at(Instant time) throws IOException {
        long millis = time.toEpochMilli();
        int index = chapters.size() - 1;
        while (index >= 0 && chapters.get(index).getFirstMark().getTimeMillis() > millis) {
            index--;
        }
        if (index < 0 || !covers(index, millis)) {
            throw failure(index, RestorePoint.show(time) + " is not in the backup");
        }
        Mark mark =
                lastMark(chapters.get(index), millis, index == 0 ? null : chapters.get(index - 1));
        return new RestorePoint(chapters.get(index), mark.getRevision(), mark.getTimeMillis());
    }

    private boolean covers(int index, long millis) {
        SegmentHeader chapter = chapters.get(index);
        return millis <= chapter.getLastMark().getTimeMillis()
                || (index + 1 < chapters.size()
                        && Catalog.isSeamless(chapter, chapters.get(index + 1)));
    }

    /** A binary search in which damaged segments count as too late, as they may not be needed. */
    private Mark lastMark(SegmentHeader chapter, long millis, @Nullable SegmentHeader earlier)
            throws IOException {
        if (chapter.getLastMark().getTimeMillis() <= millis) {
            return chapter.getLastMark();
        }
        SegmentHeader before = null;
        long late = chapter.getNumber();
        for (long low = chapter.getChapter(); low < late; ) {
            long middle = (low + late) >>> 1;
            SegmentHeader header = readable(middle);
            if (header != null && header.getLastMark().getTimeMillis() <= millis) {
                before = header;
                low = middle + 1;
            } else {
                late = middle;
            }
        }
        Mark.Builder mark =
                (before == null ? chapter.getFirstMark() : before.getLastMark()).toBuilder();
        try {
            if (mark.getTimeMillis() < millis) {
                for (Changes step : catalog.location().segment(late).changes()) {
                    if (step.getTimeMillis() > 0 && step.getTimeMillis() <= millis) {
                        mark.setRevision(step.getRevision()).setTimeMillis(step.getTimeMillis());
                    }
                }
            }
        } catch (Damage e) {
            throw new LocationException(
                    e.getMessage() + RestorePoint.lastGood(before == null ? earlier : before));
        }
        return mark.build();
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
        return next != null
                        && (index + 1 == chapters.size()
                                || next.getKey() < chapters.get(index + 1).getChapter())
                ? next.getValue()
                : null;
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
            message +=
                    "; the next good point is revision %d, or by time %s"
                            .formatted(
                                    sameBase
                                            ? next.getFirstMark().getRevision()
                                            : next.getBase().getRevision(),
                                    RestorePoint.show(
                                            RestorePoint.secondOf(
                                                    next.getFirstMark().getTimeMillis())));
        }
        return new LocationException(message);
    }
}
