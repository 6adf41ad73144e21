package io.metastore.cli.tool.cluster;

import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MemberRemoveResponse;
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

/** Removes a member from the cluster. */
@Command(
        name = "remove",
        description = {
            "Removes a member from the cluster. The member stops.",
            "Its data cannot be reused. To bring the member back, add it"
                    + " again and start it with an empty data directory.%n"
        },
        footer = {"", "Example:", "  metastore member remove 8e9e05c52164694d"})
public final class MemberRemoveCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Mixin private OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "ID", description = "ID of the member.")
    private MemberId id = new MemberId(0);

    public MemberRemoveCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id.value()).build();
        try (ClusterConnection cluster = ClusterConnection.open(connection)) {
            MemberRemoveResponse answer = cluster.call(stub -> stub.memberRemove(request));
            new MemberOutput(context.console(), output)
                    .changed(answer.getHeader(), answer.getMembersList(), id, "removed from");
        }
        return ExitCode.OK;
    }
}
