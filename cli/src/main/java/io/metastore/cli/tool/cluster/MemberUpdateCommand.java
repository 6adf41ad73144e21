package io.metastore.cli.tool.cluster;

import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.api.etcdserverpb.MemberUpdateResponse;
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

/** Changes the peer URLs of a member. */
@Command(
        name = "update",
        description = {
            "Changes the peer URLs of a member.",
            "Afterwards, restart the member with a matching --listen-peer-urls.%n"
        },
        footer = {
            "",
            "Example:",
            "  metastore member update 8e9e05c52164694d --peer-urls http://127.0.0.1:23809"
        })
public final class MemberUpdateCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Mixin private OutputOptions output = new OutputOptions();

    @Mixin private PeerUrlsOption peerUrls = new PeerUrlsOption();

    @Parameters(paramLabel = "ID", description = "ID of the member.")
    private MemberId id = new MemberId(0);

    public MemberUpdateCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        MemberUpdateRequest request =
                MemberUpdateRequest.newBuilder()
                        .setID(id.value())
                        .addAllPeerURLs(peerUrls.urls())
                        .build();
        try (ClusterConnection cluster = ClusterConnection.open(connection)) {
            MemberUpdateResponse answer = cluster.call(stub -> stub.memberUpdate(request));
            new MemberOutput(context.console(), output)
                    .changed(answer.getHeader(), answer.getMembersList(), id, "updated in");
        }
        return ExitCode.OK;
    }
}
