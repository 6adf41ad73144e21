package io.metastore.cli.tool.cluster;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberAddResponse;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.connection.ClusterConnection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a member to the cluster. */
@Command(
        name = "add",
        description = {
            "Adds a member to the cluster and prints the settings to start it with.",
            "Set them as environment variables, exactly as printed, or pass"
                    + " the flags --name, --initial-cluster,"
                    + " --initial-advertise-peer-urls and --initial-cluster-state"
                    + " existing.%n"
        },
        footer = {
            "",
            "Example:",
            "  metastore member add m4 --peer-urls http://127.0.0.1:23804 --learner"
        })
public final class MemberAddCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Mixin private OutputOptions output = new OutputOptions();

    @Mixin private PeerUrlsOption peerUrls = new PeerUrlsOption();

    @Option(
            names = "--learner",
            description = "Add the member as a non-voting learner; promote it later.")
    private boolean learner;

    @Parameters(
            paramLabel = "NAME",
            description = "Name of the new member; start it with the same --name.")
    private String name = "";

    public MemberAddCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        MemberAddRequest request =
                MemberAddRequest.newBuilder()
                        .addAllPeerURLs(peerUrls.urls())
                        .setIsLearner(learner)
                        .build();
        try (ClusterConnection cluster = ClusterConnection.open(connection)) {
            MemberAddResponse answer = cluster.call(stub -> stub.memberAdd(request));
            new MemberOutput(context.console(), output).added(answer, text(answer));
        }
        return ExitCode.OK;
    }

    /** The environment variables for the new server, in etcdctl's format. */
    private String text(MemberAddResponse answer) {
        Member added = answer.getMember();
        return """
        Member %x added%s to cluster %x

        ETCD_NAME="%s"
        ETCD_INITIAL_CLUSTER="%s"
        ETCD_INITIAL_ADVERTISE_PEER_URLS="%s"
        ETCD_INITIAL_CLUSTER_STATE="existing"
        """
                .formatted(
                        added.getID(),
                        added.getIsLearner() ? " as learner" : "",
                        answer.getHeader().getClusterId(),
                        name,
                        initialCluster(answer),
                        String.join(",", added.getPeerURLsList()));
    }

    private String initialCluster(MemberAddResponse answer) {
        long id = answer.getMember().getID();
        return answer.getMembersList().stream()
                .flatMap(member -> places(member.getID() == id ? name : member.getName(), member))
                .collect(Collectors.joining(","));
    }

    private static Stream<String> places(String name, Member member) {
        return member.getPeerURLsList().stream().map(url -> name + "=" + url);
    }
}
