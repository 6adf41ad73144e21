package io.metastore.cli.tool.snapshot;

import io.metastore.cli.tool.Console;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that choose a moment of a continuous backup. */
final class PointOptions {
    private static final DateTimeFormatter SEEN =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    @Option(
            names = "--to-time",
            paramLabel = "<time>",
            description =
                    "The state of a continuous backup at this time, such as "
                            + Times.EXAMPLES
                            + " (default: the newest).")
    private @Nullable String time;

    @Option(
            names = "--to-revision",
            paramLabel = "<n>",
            description = "The state of a continuous backup at this revision.")
    private @Nullable Long revision;

    @Option(
            names = "--timeline",
            paramLabel = "<n>",
            description = "The timeline, if several have the revision (see backup list).")
    private long timeline;

    private final List<String> warnings = new ArrayList<>();

    /** Says what the point lacks. */
    void warn(String lack, Console console) {
        warnings.add(lack);
        console.error("warning: " + lack);
    }

    List<String> warnings() {
        return warnings;
    }

    boolean areGiven() {
        return time != null || revision != null || timeline != 0;
    }

    /** Whether the options mean the same point whenever they are used. */
    boolean areFixed() {
        return revision != null || (time != null && time.contains(":"));
    }

    /** Finds the point, and tells the user which one it is. */
    RestorePoint find(Catalog catalog, Console console) throws IOException {
        if (time != null && revision != null) {
            throw new ToolUsageException("use either --to-time or --to-revision");
        }
        Instant instant = instant();
        var search = new PointSearch(catalog, timeline);
        if (revision != null) {
            return search.at(revision);
        }
        RestorePoint point = instant == null ? search.newest() : search.at(instant);
        Instant shown =
                instant == null
                        ? RestorePoint.secondOf(point.chapter().getLastMark().getTimeMillis())
                        : instant;
        console.err()
                .printf(
                        "%s%s of timeline %d%s.%n",
                        instant == null ? "The newest point: " : "",
                        Times.chosen(shown, ZoneId.systemDefault(), point.revision()),
                        point.chapter().getTimeline(),
                        instant == null
                                ? ""
                                : ", as the agent saw it at "
                                        + SEEN.format(
                                                Instant.ofEpochMilli(point.timeMillis())
                                                        .atZone(ZoneId.systemDefault())))
                .flush();
        if (instant != null) {
            point.lackOfKeys(instant).ifPresent(lack -> warn(lack, console));
        }
        return point;
    }

    /** Options for the same point that do not depend on the clock, the zone or later timelines. */
    String fixed(RestorePoint point) {
        Instant instant = areFixed() ? instant() : null;
        return "--timeline %d %s"
                .formatted(
                        point.chapter().getTimeline(),
                        instant == null
                                ? "--to-revision " + point.revision()
                                : "--to-time " + instant);
    }

    private @Nullable Instant instant() {
        try {
            return time == null ? null : Times.parse(time, Clock.system(ZoneId.systemDefault()));
        } catch (IllegalArgumentException wrong) {
            throw new ToolUsageException("--to-time: " + wrong.getMessage());
        }
    }
}
