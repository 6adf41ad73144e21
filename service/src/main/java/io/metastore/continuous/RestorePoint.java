package io.metastore.continuous;

import io.metastore.feed.Mark;
import io.metastore.feed.SegmentHeader;
import io.metastore.text.Times;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * A moment that can be restored. The same request gives the same point while the location grows, so
 * that all members get the same state.
 *
 * @param chapter the last header of its chapter
 * @param timeMillis the time of its mark; 0 if it was chosen by revision
 */
public record RestorePoint(SegmentHeader chapter, long revision, long timeMillis) {
    /** The end of a chapter. */
    static RestorePoint endOf(SegmentHeader chapter) {
        long revision = chapter.getPosition().getRevision();
        Mark mark = chapter.getLastMark();
        return new RestorePoint(
                chapter, revision, mark.getRevision() == revision ? mark.getTimeMillis() : 0);
    }

    /** The first whole second that includes a mark, as users write it. */
    public static Instant secondOf(long markMillis) {
        return Instant.ofEpochSecond(-Math.floorDiv(-markMillis, 1000));
    }

    /** The last whole second before a mark. Later marks cannot change what it means. */
    public static Instant secondBefore(long markMillis) {
        return Instant.ofEpochSecond(Math.floorDiv(markMillis, 1000));
    }

    static String show(Instant time) {
        return Times.show(time, ZoneId.systemDefault());
    }

    /** Ends a message about a point that cannot be restored. */
    static String lastGood(@Nullable SegmentHeader good) {
        if (good == null) {
            return "; there is no good point before it";
        }
        long until = good.getLastMark().getTimeMillis();
        return "; the last good point is revision %d of timeline %d%s"
                .formatted(
                        good.getPosition().getRevision(),
                        good.getTimeline(),
                        secondBefore(until).toEpochMilli() < good.getFirstMark().getTimeMillis()
                                ? ""
                                : ", or by time " + show(secondBefore(until)));
    }
}
