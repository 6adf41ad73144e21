package io.metastore.cli.tool.backup;

import io.metastore.cli.etcdctl.kv.Point;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.PointSearch;
import io.metastore.continuous.RestorePoint;
import io.metastore.text.Times;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Options that choose a moment of a continuous backup. */
public final class PointOptions {
    private static final DateTimeFormatter SEEN =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    public static final List<Flag> FLAGS =
            List.of(
                    Flag.text(
                            "before",
                            "The state of a continuous backup just before this revision or time, such as "
                                    + Times.EXAMPLES
                                    + " (default: the newest)."),
                    Flag.text("at", "The state at the end of this second."),
                    Flag.of(Flag.Kind.INTEGER, "rev", "The state at this revision."),
                    Flag.text("to-time", "Like --before, for a time."),
                    Flag.of(Flag.Kind.INTEGER, "to-revision", "The same as --rev."),
                    BackupFlags.TIMELINE);

    private final List<String> warnings = new ArrayList<>();
    private final long timeline;
    private @Nullable String before;
    private @Nullable String at;
    private @Nullable Long rev;
    private @Nullable String time;
    private @Nullable Long revision;
    private @Nullable Point given;
    private @Nullable Instant chosen;

    public PointOptions(Arguments flags) {
        before = flags.orNull("before");
        at = flags.orNull("at");
        rev = flags.orNull("rev", Long::valueOf);
        time = flags.orNull("to-time");
        revision = flags.orNull("to-revision", Long::valueOf);
        timeline = flags.number("timeline");
    }

    /** For a command that has read the point itself. */
    public PointOptions(Point point, long timeline) {
        this.given = point;
        this.timeline = timeline;
    }

    /** Says what the point lacks. */
    public void warn(String lack, Console console) {
        warnings.add(lack);
        console.error("warning: " + lack);
    }

    public List<String> warnings() {
        return warnings;
    }

    /** The time by which the point was found, if any. */
    public @Nullable Instant chosen() {
        return chosen;
    }

    public boolean areGiven() {
        return count() > 0 || timeline != 0;
    }

    private long count() {
        return Stream.of(time, revision, before, at, rev).filter(Objects::nonNull).count();
    }

    /** Whether the options mean the same point whenever they are used. */
    public boolean areFixed() {
        return revision != null
                || rev != null
                || Stream.of(time, before, at)
                        .anyMatch(text -> text != null && text.matches(".*:.*|\\d+"));
    }

    /** Finds the point, and tells the user which one it is. */
    public RestorePoint find(Catalog catalog, Console console) throws IOException {
        if (count() > 1) {
            throw new ToolUsageException(
                    time != null && revision != null
                            ? "use either --to-time or --to-revision"
                            : "use only one of --before, --at and --rev");
        }
        Instant instant = instant();
        chosen = instant;
        var search = new PointSearch(catalog, timeline);
        Point named = named();
        if (named != null && named.second() == null) {
            return search.at(named.revision());
        }
        RestorePoint point = instant == null ? search.newest() : search.at(instant);
        if (instant != null
                && point.revision() == 1
                && point.chapter().getPosition().getRevision() > 1) {
            throw new ToolFailure("that time is before the first write; see backup list");
        }
        Instant shown =
                instant == null
                        ? RestorePoint.secondOf(point.chapter().getLastMark().getTimeMillis())
                        : instant;
        ZoneId zone = ZoneId.systemDefault();
        String text = Times.chosen(shown, zone, point.revision());
        String seen = SEEN.format(Instant.ofEpochMilli(point.timeMillis()).atZone(zone));
        String lead = instant == null ? "The newest point: " : "";
        String after = instant == null ? "" : ", as the agent saw it at " + seen;
        long line = point.chapter().getTimeline();
        console.err().printf("%s%s of timeline %d%s.%n", lead, text, line, after).flush();
        if (instant != null) {
            point.lackOfKeys(instant).ifPresent(lack -> warn(lack, console));
        }
        return point;
    }

    /** Options for the same point that do not depend on the clock, the zone or later timelines. */
    public String fixed(RestorePoint point) {
        Instant instant = areFixed() ? instant() : null;
        String target =
                instant == null ? "--to-revision " + point.revision() : "--to-time " + instant;
        return "--timeline %d %s".formatted(point.chapter().getTimeline(), target);
    }

    private @Nullable Point named() {
        Long number = rev == null ? revision : rev;
        try {
            if (before != null) {
                return Point.before(before);
            }
            if (at != null) {
                return Point.at(at);
            }
            return number == null ? given : Point.of(number);
        } catch (CommandFailure wrong) {
            throw new ToolUsageException(String.valueOf(wrong.getMessage()));
        }
    }

    /** The end of a second is the start of the next. */
    private @Nullable Instant instant() {
        Point named = named();
        if (named != null) {
            return named.second() == null ? null : named.second().plusSeconds(1);
        }
        try {
            return time == null ? null : Times.parse(time, Clock.system(ZoneId.systemDefault()));
        } catch (IllegalArgumentException wrong) {
            throw new ToolUsageException("--to-time: " + wrong.getMessage());
        }
    }
}
