package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Flag;
import io.metastore.undo.plan.Change;
import io.metastore.undo.plan.Moment;
import io.metastore.undo.plan.Scope;
import io.metastore.undo.store.Difference;
import java.util.List;

/** Compares keys at two revisions, and returns keys to an earlier one. */
public final class RevisionCommands {
    private RevisionCommands() {}

    public static Command diff() {
        return Command.of(
                        "diff",
                        "<prefix>",
                        "Lists the keys that differ between two revisions: + added, - deleted, ~ changed.",
                        RevisionCommands::compare)
                .with(
                        Flag.PREFIX,
                        Flag.integer(
                                "rev",
                                0,
                                "The revisions to compare. Give it once to compare with now."),
                        TimeFlags.flag(TimeFlags.AT, "Instead of --rev, the times to compare"),
                        TimeFlags.BEFORE)
                .examples(
                        "diff /config/ --rev 100",
                        "diff /config/ --rev 100 --rev 120",
                        "diff /config/ --at 09:41");
    }

    public static Command restoreKeys() {
        return Command.of(
                        "restore-keys",
                        "<prefix>",
                        "Like undo, but it asks only before it deletes keys.",
                        RevisionCommands::restore)
                .with(
                        Flag.PREFIX,
                        Flag.integer("rev", 0, "The revision to return to."),
                        TimeFlags.flag(TimeFlags.AT, "Instead of --rev, the time to return to"),
                        TimeFlags.BEFORE,
                        Flag.bool(
                                        "yes",
                                        "Delete newer keys without a question. Needed for that without a terminal.")
                                .or('y'))
                .with(PlanRun.FLAGS)
                .examples(
                        "restore-keys /config/ --rev 100 --dry-run",
                        "restore-keys /config/ --before 09:41:07");
    }

    private static int compare(Invocation call) {
        ByteString prefix = call.arguments().prefix("diff needs one prefix");
        List<Long> revisions = TimeFlags.revisions(call, false);
        if (revisions.isEmpty() || revisions.size() > 2) {
            throw CommandFailure.arguments(
                    "diff needs one or two revisions in --rev, or times in --at");
        }
        var history = new History(call, prefix, null);
        // The current revision comes first, so that it is not older than the other one.
        var after = history.at(revisions.size() == 2 ? revisions.get(1) : 0).keys(prefix);
        for (var pair : Difference.pairs(history.at(revisions.get(0)).keys(prefix), after)) {
            if (!pair.hasOneValue()) {
                Change.Type kept =
                        pair.before().isPresent() ? Change.Type.CHANGED : Change.Type.ADDED;
                call.print(
                        PlanPrinter.line(
                                pair.key(), pair.after().isPresent() ? kept : Change.Type.DELETED));
            }
        }
        return ExitCode.OK;
    }

    private static int restore(Invocation call) {
        String usage = "restore-keys needs --prefix and --rev or --at";
        ByteString prefix = call.arguments().prefix(usage);
        long revision = TimeFlags.revision(call, false);
        if (revision <= 0) {
            throw CommandFailure.arguments(usage);
        }
        var history = new History(call, prefix, null);
        history.noteDeletionsInSecond(revision);
        return PlanRun.with(
                call,
                run ->
                        run.returnTo(
                                history.at(revision),
                                Scope.ofPrefix(prefix),
                                history,
                                change -> Moment.Wish.WRITE,
                                plan -> key -> "",
                                count -> count.deleted() > 0));
    }
}
