package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.RevisionAtResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.Point;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCodes;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.tool.BackupFlags;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists the latest changes below a prefix, or takes them back. Used once. */
public final class UndoCommand {
    public static final String NAME = "undo";

    private static final int LIMIT_MAX = 10_000;

    private static final String DETAILS =
"""
Without a time or a revision, it lists the latest changes, deletions first, and changes nothing.
With one, it shows what would bring all keys below the prefix back to that moment, and asks:
+ comes back, ~ gets its old value, - is deleted because it did not exist then.
Keys get their leases back if these still exist. A key that somebody changes meanwhile stays as it is.""";

    private final Invocation call;
    private final ByteString prefix;
    private final History history;
    private final @Nullable Backups backups;

    private UndoCommand(Invocation call, Supplier<Backups> backups) {
        this.call = call;
        this.prefix = call.arguments().prefix("undo needs a prefix, as in: undo /config/");
        this.history = new History(call, prefix);
        this.backups = call.arguments().isGiven("backup") ? backups.get() : null;
    }

    public static Command command(Supplier<Backups> backups) {
        return Command.of(
                        NAME,
                        "<prefix>",
                        "Lists the latest changes below a prefix, or takes them back.",
                        call -> new UndoCommand(call, backups).run())
                .explained(DETAILS)
                .with(
                        TimeFlags.BEFORE,
                        TimeFlags.flag(TimeFlags.AT, "Instead, the end of this second"),
                        Flag.integer("rev", 0, "Instead, the end of this revision."),
                        Flag.bool(
                                "only-deleted",
                                "Only bring back deleted keys; change and delete none."),
                        Flag.bool("dry-run", "Only show the plan."),
                        Flag.bool("yes", "Do not ask. Needed without a terminal.").or('y'),
                        Flag.integer("limit", 10, "How many deletions and writes are listed."),
                        Flag.PREFIX,
                        Flag.text(
                                "backup",
                                "A continuous backup for what is compacted: a directory or s3://bucket/prefix."),
                        BackupFlags.TIMELINE,
                        BackupFlags.WORK_DIR)
                .with(BackupFlags.LOCATION)
                .examples(
                        "undo /config/",
                        "undo /config/ --before 14:02:11",
                        "undo /config/ --before 1042 --only-deleted",
                        "undo /config/ --before 'yesterday 14:02' --backup s3://backups/prod");
    }

    private int run() {
        List<Point> points = TimeFlags.points(call);
        if (points.isEmpty()) {
            return list();
        }
        Point point = points.get(0);
        if (points.size() > 1 || (point.second() == null && point.revision() <= 0)) {
            throw CommandFailure.arguments("undo needs one time, or one revision above 0");
        }
        long revision = inHistory(point);
        if (revision == 0 && backups != null) {
            return backups.withKeys(call, prefix, point, this::undo);
        }
        if (backups != null) {
            call.note(
                    "not using the backup, because the history of this cluster has revision %d. For keys of another cluster, see backup export."
                            .formatted(revision));
        }
        history.noteDeletionsInSecond(revision);
        return undo(() -> history.keys(revision));
    }

    /** Returns 0 if the backup has to do. */
    private long inHistory(Point point) {
        Instant second = point.second();
        if (second == null) {
            String obstacle = history.obstacle(point.revision());
            return obstacle.isEmpty() ? point.revision() : lacking(obstacle);
        }
        RevisionAtResponse found = TimeFlags.ask(call, second, false);
        if (found.getRevision() == 1 && (backups == null || found.getObstacle().isEmpty())) {
            throw new CommandFailure(
                    "that time is before the first write, so all keys would be deleted; run undo without a time to list the changes");
        }
        return found.getObstacle().isEmpty()
                ? TimeFlags.chosen(call, second, found)
                : lacking(found.getObstacle());
    }

    private long lacking(String reason) {
        if (backups == null) {
            throw new CommandFailure(
                    reason
                            + "\nIf there is a continuous backup, add --backup LOCATION. Without a time, undo lists the revisions that it can take back.");
        }
        call.note("using the backup, because " + reason);
        return 0;
    }

    private int undo(Supplier<Iterator<KeyValue>> past) {
        return new Plan(call, prefix, past, call.arguments().isOn("only-deleted"))
                .run(count -> true);
    }

    private int list() {
        long limit = call.arguments().number("limit");
        if (limit < 1 || limit > LIMIT_MAX) {
            throw CommandFailure.arguments("--limit must be between 1 and " + LIMIT_MAX);
        }
        if (call.arguments().isOn("yes")) {
            throw CommandFailure.arguments("--yes needs --before with a time or a revision");
        }
        call.output().requireOneOf("simple", "json");
        var list = new LatestChanges((int) limit);
        long compacted = history.readLatest(list);
        if (compacted > 0 && backups != null) {
            backups.readLatest(call, prefix, compacted, list);
        } else if (compacted > 0) {
            call.note(
                    "The changes up to revision %d are compacted. If there is a continuous backup, add --backup LOCATION."
                            .formatted(compacted));
        }
        list.print(call);
        return ExitCodes.OK;
    }
}
