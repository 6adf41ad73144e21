package io.metastore.cli.etcdctl.versions;

import io.metastore.api.admin.RevisionAtResponse;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.Point;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.flags.CommandFailure;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The part of the past that is asked for.
 *
 * @param after the last revision before it; 0 if that is not known
 * @param sinceSecond its beginning if only a time is known, or else 0
 * @param to its last revision
 */
public record VersionSpan(long after, long sinceSecond, long to) {
    public static final VersionSpan ALL = new VersionSpan(0, 0, Long.MAX_VALUE);

    /** Reads {@code --since}, and one of {@code --at}, {@code --before} and {@code --rev}. */
    public static VersionSpan ofFlags(Invocation call, @Nullable BackupVersions backup) {
        long to = ALL.to;
        for (Point point : TimeFlags.points(call)) {
            Instant second = point.second();
            long revision = second == null ? point.revision() : revisionAt(call, second, backup);
            to = revision > 0 ? revision : ALL.to;
        }
        if (!call.arguments().isGiven(TimeFlags.SINCE)) {
            return new VersionSpan(0, 0, to);
        }
        Instant before = TimeFlags.time(call, TimeFlags.SINCE, true);
        RevisionAtResponse found = TimeFlags.ask(call, before, false);
        // The cluster's revisions mean nothing in another timeline.
        return found.getObstacle().isEmpty() && !call.arguments().isGiven("timeline")
                ? new VersionSpan(found.getRevision(), 0, to)
                : new VersionSpan(0, before.getEpochSecond() + 1, to);
    }

    private static long revisionAt(
            Invocation call, Instant second, @Nullable BackupVersions backup) {
        RevisionAtResponse found = TimeFlags.ask(call, second, false);
        if (backup != null
                && (!found.getObstacle().isEmpty() || call.arguments().isGiven("timeline"))) {
            return backup.revisionAt(call, second);
        }
        if (!found.getObstacle().isEmpty()) {
            throw new CommandFailure(
                    found.getObstacle()
                            + "; give a revision, or a continuous backup with --backup");
        }
        return TimeFlags.chosen(call, second, found);
    }

    /** Whether a change is known to be before the span. */
    public boolean beginsAfter(KeyChange change) {
        return change.revision() <= after
                || (change.second() != 0 && change.second() < sinceSecond);
    }
}
