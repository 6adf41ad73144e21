package io.metastore.cli.etcdctl.kv;

import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.cli.etcdctl.command.Command;
import io.metastore.cli.etcdctl.command.Invocation;
import io.metastore.cli.etcdctl.flags.CommandFailure;
import io.metastore.cli.etcdctl.flags.ExitCodes;
import io.metastore.cli.etcdctl.flags.Flag;
import io.metastore.cli.etcdctl.flags.Numbers;

/** Removes old versions. */
public final class CompactionCommand {
    private CompactionCommand() {}

    public static Command command() {
        return Command.of(
                        "compaction",
                        "<revision>",
                        "Removes the versions that were superseded up to a revision.",
                        CompactionCommand::run)
                .with(Flag.bool("physical", "Wait until the versions are removed from the disk."))
                .examples("compaction 1000");
    }

    private static int run(Invocation call) {
        String text =
                call.arguments()
                        .words(count -> count == 1, "compaction command needs 1 argument")
                        .get(0);
        long revision;
        try {
            revision = Numbers.decimal(text);
        } catch (IllegalArgumentException wrong) {
            throw new CommandFailure(ExitCodes.ERROR, String.valueOf(wrong.getMessage()));
        }
        CompactionRequest request =
                CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(call.arguments().isOn("physical"))
                        .build();
        var unused = call.client().stub(KVGrpc::newBlockingStub).compact(request);
        call.terminal().print("compacted revision " + revision + "\n");
        return ExitCodes.OK;
    }
}
