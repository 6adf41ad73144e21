package io.metastore.cli.tool.cluster;

import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberPromoteResponse;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.MemberId;
import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.connection.ClusterConnection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Promotes a learner to a voting member. */
@Command(
        name = "promote",
        description = {
            "Promotes a learner to a voting member.",
            "Fails until the learner has caught up with the leader; retry until it succeeds.%n"
        },
        footer = {"", "Example:", "  metastore member promote 8e9e05c52164694d"})
public final class MemberPromoteCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Mixin private OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "ID", description = "ID of the learner.")
    private MemberId id = new MemberId(0);

    public MemberPromoteCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        MemberPromoteRequest request = MemberPromoteRequest.newBuilder().setID(id.value()).build();
        try (ClusterConnection cluster = ClusterConnection.open(connection)) {
            MemberPromoteResponse answer = cluster.call(stub -> stub.memberPromote(request));
            new MemberOutput(context.console(), output)
                    .changed(answer.getHeader(), answer.getMembersList(), id, "promoted in");
        }
        return ExitCode.OK;
    }
}
