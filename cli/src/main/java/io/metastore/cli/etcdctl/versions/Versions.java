package io.metastore.cli.etcdctl.versions;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.metastore.api.admin.RevisionAtResponse;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.ClusterStore;
import io.metastore.cli.etcdctl.kv.Point;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.output.LineAnswer;
import io.metastore.undo.versions.KeyChange;
import io.metastore.undo.versions.KeyChoice;
import io.metastore.undo.versions.VersionReader;
import io.metastore.undo.versions.VersionSpan;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the versions of keys as the flags of a command ask for. */
public final class Versions {

    public static final Flag UNTIL =
            Flag.text("until", "Only the changes up to this time or revision, or \"now\".");

    private Versions() {}

    /** With {@code dated}, it also reads the backup for the times that etcd lacks. */
    @CanIgnoreReturnValue
    public static VersionReader read(
            Invocation call,
            @Nullable BackupVersions backup,
            KeyChoice keys,
            VersionSpan span,
            boolean dated,
            Consumer<KeyChange> changes) {
        var reader = new VersionReader(new ClusterStore(call), keys, span, changes);
        reader.read(bound(call, backup), dated);
        return reader;
    }

    /** The backup that the flags name. */
    public static VersionReader.@Nullable Backup bound(
            Invocation call, @Nullable BackupVersions backup) {
        if (backup == null) {
            return null;
        }
        return new VersionReader.Backup() {
            @Override
            public void readVersions(VersionReader reader) {
                backup.readVersions(call, reader);
            }

            @Override
            public boolean isTimelineChosen() {
                return call.arguments().isGiven("timeline");
            }
        };
    }

    /** Reads {@code --since}, and one of {@code --at}, {@code --before} and {@code --rev}. */
    public static VersionSpan spanOfFlags(Invocation call, @Nullable BackupVersions backup) {
        long to = VersionSpan.ALL.to();
        for (Point point : ends(call)) {
            long revision = revisionOf(call, point, backup);
            to = revision > 0 ? revision : VersionSpan.ALL.to();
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

    private static List<Point> ends(Invocation call) {
        List<Point> points = TimeFlags.points(call);
        if (!points.isEmpty() && call.arguments().isGiven(UNTIL.name())) {
            throw CommandFailure.arguments("--until excludes --at, --before and --rev");
        }
        return points.isEmpty() ? until(call).stream().toList() : points;
    }

    /** The point of {@link #UNTIL}; empty for the present. */
    public static Optional<Point> until(Invocation call) {
        String text =
                call.arguments().isGiven(UNTIL.name())
                        ? call.arguments().text(UNTIL.name()).strip()
                        : "now";
        if (text.equals("now")) {
            return Optional.empty();
        }
        return Optional.of(
                text.matches("\\d{1,18}")
                        ? Point.of(Long.parseLong(text))
                        : new Point(0, TimeFlags.time(call, UNTIL.name(), false)));
    }

    public static long revisionOf(Invocation call, Point point, @Nullable BackupVersions backup) {
        Instant second = point.second();
        return second == null ? point.revision() : revisionAt(call, second, backup);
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

    /** Tells the user which changes are missing, and returns the exit code. */
    public static int reportGaps(Invocation call, VersionReader reader) {
        for (VersionReader.Gap gap : reader.gaps()) {
            String advice =
                    call.arguments().text("backup").isEmpty()
                            ? "are compacted. If there is a continuous backup, add --backup LOCATION"
                            : "are neither in the backup nor in the history";
            call.note(
                    "The changes %s revision %d %s."
                            .formatted(
                                    gap.after() == 0
                                            ? "up to"
                                            : "from revision %d to".formatted(gap.after() + 1),
                                    gap.upTo(),
                                    advice));
            if (call.output().isJson()) {
                Map<String, Long> fields =
                        new TreeMap<>(Map.of("after", gap.after(), "compactRevision", gap.upTo()));
                call.print(new LineAnswer("", ByteString.EMPTY, Map.of("incomplete", fields)));
            }
        }
        if (!reader.gaps().isEmpty()) {
            ForcedStart.advice(call).ifPresent(call::note);
        }
        return reader.isDamaged() ? ExitCode.FAILURE : ExitCode.OK;
    }
}
