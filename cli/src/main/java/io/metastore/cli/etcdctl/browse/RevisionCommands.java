package io.metastore.cli.etcdctl.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.Compare.CompareTarget;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.etcdctl.browse.Differences.Difference;
import io.metastore.cli.etcdctl.command.Command;
import io.metastore.cli.etcdctl.command.Invocation;
import io.metastore.cli.etcdctl.flags.CommandFailure;
import io.metastore.cli.etcdctl.flags.ExitCodes;
import io.metastore.cli.etcdctl.flags.Flag;
import io.metastore.cli.etcdctl.flags.Numbers;
import io.metastore.cli.etcdctl.kv.KeyRange;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.etcdctl.output.GoQuote;
import io.metastore.cli.etcdctl.output.LineAnswer;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares keys at two revisions, and returns keys to an earlier one. */
public final class RevisionCommands {
    private RevisionCommands() {}

    /** What happens to a key. */
    private enum Sign {
        ADDED("+"),
        CHANGED("~"),
        DELETED("-");

        private final String text;

        Sign(String text) {
            this.text = text;
        }
    }

    public static Command diff() {
        return Command.of(
                        "diff",
                        "<prefix>",
                        "Lists the keys that differ between two revisions: + added, - deleted,"
                                + " ~ changed.",
                        RevisionCommands::compare)
                .with(
                        Flag.integer(
                                "rev",
                                0,
                                "The revisions to compare. Give it once to compare with now."),
                        TimeFlags.flag(TimeFlags.AT, "Instead of --rev, the times to compare"))
                .examples(
                        "diff /config/ --rev 100",
                        "diff /config/ --rev 100 --rev 120",
                        "diff /config/ --at 09:41");
    }

    public static Command restoreKeys() {
        return Command.of(
                        "restore-keys",
                        "",
                        "Returns all keys with a prefix to their values at an earlier revision, and"
                                + " deletes those that did not exist then.",
                        RevisionCommands::restore)
                .with(
                        Flag.text("prefix", "", "The keys to restore."),
                        Flag.integer("rev", 0, "The revision to return to."),
                        TimeFlags.flag(TimeFlags.AT, "Instead of --rev, the time to return to"),
                        Flag.bool("dry-run", "Only show what would change."),
                        Flag.bool("yes", "Delete newer keys without a question.").or('y'))
                .examples(
                        "restore-keys --prefix /config/ --rev 100 --dry-run",
                        "restore-keys --prefix /config/ --at 09:41");
    }

    private static int compare(Invocation call) {
        String prefix = call.arguments().words(count -> count == 1, "diff needs one prefix").get(0);
        List<Long> revisions = TimeFlags.revisions(call, false);
        if (revisions.isEmpty() || revisions.size() > 2) {
            throw CommandFailure.arguments(
                    "diff needs one or two revisions in --rev, or times in --at");
        }
        Differences differences =
                new Differences(
                        call.client(),
                        KeyRange.prefix(Numbers.bytes(prefix)),
                        revisions.get(0),
                        revisions.size() == 2 ? revisions.get(1) : 0);
        differences.forEachRemaining(
                difference -> show(call, difference, Sign.ADDED, Sign.DELETED));
        return ExitCodes.OK;
    }

    private static void show(Invocation call, Difference difference, Sign added, Sign gone) {
        Sign sign = difference.before().isEmpty() ? added : gone;
        if (difference.before().isPresent() && difference.after().isPresent()) {
            sign = Sign.CHANGED;
        }
        ByteString key = difference.key();
        call.print(
                new LineAnswer(
                        sign.text + " ",
                        key,
                        Map.of("key", key, "type", sign.name().toLowerCase(Locale.ROOT))));
    }

    private static int restore(Invocation call) {
        long revision = call.arguments().isGiven("prefix") ? TimeFlags.revision(call, false) : 0;
        if (revision <= 0) {
            throw CommandFailure.arguments("restore-keys needs --prefix and --rev or --at");
        }
        Differences differences = undone(call, revision, 0);
        if (call.arguments().isOn("dry-run")) {
            call.terminal().note(preview(call, differences).summary(true));
            return ExitCodes.OK;
        }
        if (call.arguments().isOn("yes") || !call.terminal().interaction().answers()) {
            return restore(call, differences, true);
        }
        RestoreCount planned = preview(call, differences);
        if (planned.deleted() > 0 && !call.terminal().confirm(planned.question())) {
            throw new CommandFailure(ExitCodes.ERROR, "nothing was changed");
        }
        // At the same revision, so that nothing changes that the user has not seen.
        return restore(call, undone(call, revision, differences.revision()), false);
    }

    /**
     * The changes that the command undoes.
     *
     * @param to 0 for the current revision
     */
    private static Differences undone(Invocation call, long from, long to) {
        KeyRange range = KeyRange.prefix(Numbers.bytes(call.arguments().text("prefix")));
        return new Differences(call.client(), range, from, to);
    }

    private static RestoreCount preview(Invocation call, Differences differences) {
        RestoreCount count = RestoreCount.NONE;
        while (differences.hasNext()) {
            Difference difference = differences.next();
            show(call, difference, Sign.DELETED, Sign.ADDED);
            count = count.plus(difference);
        }
        return count;
    }

    private static int restore(Invocation call, Differences differences, boolean listed) {
        RestoreCount count = RestoreCount.NONE;
        int code = ExitCodes.OK;
        while (differences.hasNext()) {
            Difference difference = differences.next();
            if (listed) {
                show(call, difference, Sign.DELETED, Sign.ADDED);
            }
            if (restoreOne(call, difference)) {
                count = count.plus(difference);
            } else {
                code = ExitCodes.ERROR;
                call.terminal().note(GoQuote.of(difference.key()) + " has just changed again");
            }
        }
        call.terminal().note(count.summary(false));
        return code;
    }

    /** Returns whether the key was still as it had been read. */
    private static boolean restoreOne(Invocation call, Difference difference) {
        ByteString key = difference.key();
        Compare unchanged =
                Compare.newBuilder()
                        .setKey(key)
                        .setTarget(CompareTarget.MOD)
                        .setModRevision(difference.after().map(KeyValue::getModRevision).orElse(0L))
                        .build();
        RequestOp.Builder change = RequestOp.newBuilder();
        difference
                .before()
                .ifPresentOrElse(
                        old ->
                                change.setRequestPut(
                                        PutRequest.newBuilder()
                                                .setKey(key)
                                                .setValue(old.getValue())),
                        () ->
                                change.setRequestDeleteRange(
                                        DeleteRangeRequest.newBuilder().setKey(key)));
        return call.client()
                .stub(KVGrpc::newBlockingStub)
                .txn(TxnRequest.newBuilder().addCompare(unchanged).addSuccess(change).build())
                .getSucceeded();
    }
}
