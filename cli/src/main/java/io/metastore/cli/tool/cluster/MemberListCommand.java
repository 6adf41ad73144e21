package io.metastore.cli.tool.cluster;

import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberListResponse;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.connection.ClusterConnection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the members. */
@Command(
        name = "list",
        description = {
            "Lists the members of the cluster.",
            "A member that has not started yet has no name and no client URLs.%n"
        },
        footer = {"", "Example:", "  metastore member list -w table"})
public final class MemberListCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Mixin private OutputOptions output = new OutputOptions();

    /** The abbreviations of etcdctl. */
    enum Consistency {
        /** A linearizable read. */
        l,
        /** A serializable read, which also works without a leader. */
        s
    }

    @Option(
            names = "--consistency",
            paramLabel = "<l|s>",
            defaultValue = "l",
            description = "Consistency of the read: l for linearizable, s for serializable (l).")
    private Consistency consistency = Consistency.l;

    public MemberListCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        MemberListRequest request =
                MemberListRequest.newBuilder()
                        .setLinearizable(consistency == Consistency.l)
                        .build();
        try (ClusterConnection cluster = ClusterConnection.open(connection)) {
            MemberListResponse answer = cluster.call(stub -> stub.memberList(request));
            MemberOutput shown = new MemberOutput(context.console(), output);
            shown.list(answer.getHeader(), answer.getMembersList());
        }
        return ExitCode.OK;
    }
}
