package io.metastore.cli.tool.cluster;

import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.HashKVResponse;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.cluster.EndpointOptions.Answer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the hash of each member's history. */
@Command(
        name = "hashkv",
        description = {
            "Shows the hash of each member's history up to a revision.",
            "Members with the same data return the same hash for the same revision.%n"
        },
        footer = {"", "Example:", "  metastore endpoint hashkv --cluster --rev 1000 -w table"})
public final class EndpointHashCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private EndpointOptions endpoints = new EndpointOptions();

    @Mixin private OutputOptions output = new OutputOptions();

    @Option(
            names = "--rev",
            paramLabel = "<revision>",
            defaultValue = "0",
            description = "Hash the history up to this revision; 0 means each member's latest (0).")
    private long revision;

    public EndpointHashCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        List<Answer<HashKVResponse>> answers =
                endpoints.ask(
                        channel ->
                                endpoints
                                        .limited(MaintenanceGrpc.newBlockingStub(channel))
                                        .hashKV(request));
        return new EndpointOutput(context.console(), output)
                .write(
                        answers,
                        new EndpointOutput.Layout<>(
                                new String[] {"endpoint", "hash", "hash revision"},
                                EndpointHashCommand::cells,
                                EndpointHashCommand::json));
    }

    private static List<Object> cells(String endpoint, HashKVResponse hash) {
        return List.of(endpoint, Integer.toUnsignedLong(hash.getHash()), hash.getHashRevision());
    }

    private static Map<String, Object> json(String endpoint, HashKVResponse hash) {
        return AnswerFields.of(endpoint, "HashKV", AnswerFields.hash(hash));
    }
}
