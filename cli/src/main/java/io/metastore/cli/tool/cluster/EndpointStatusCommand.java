package io.metastore.cli.tool.cluster;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.admin.VersionResponse;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.cli.tool.ByteSize;
import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.cluster.EndpointOptions.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the status of each member. */
@Command(
        name = "status",
        description = {
            "Shows the status of each member: role, Raft term and"
                    + " index, database size, and errors.",
            "The version is that of etcd's interface. The last two columns are MetaStore's own"
                    + " version and the level of the cluster; see metastore upgrade --help.",
            ""
        },
        footer = {"", "Example:", "  metastore endpoint status --cluster -w table"})
public final class EndpointStatusCommand implements Callable<Integer> {
    private static final int PERCENT = 100;

    private static final String[] HEADINGS = {
        "endpoint",
        "id",
        "version",
        "storage version",
        "db size",
        "in use",
        "percentage not in use",
        "quota",
        "is leader",
        "is learner",
        "raft term",
        "raft index",
        "raft applied index",
        "errors",
        "metastore version",
        "level"
    };

    private final ToolContext context;

    @Mixin private EndpointOptions endpoints = new EndpointOptions();

    @Mixin private OutputOptions output = new OutputOptions();

    /**
     * @param own empty if the member does not tell it
     */
    private record Report(StatusResponse status, Optional<VersionResponse> own) {}

    public EndpointStatusCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        List<Answer<Report>> answers = endpoints.ask(this::report);
        return new EndpointOutput(context.console(), output)
                .write(
                        answers,
                        new EndpointOutput.Layout<>(
                                HEADINGS,
                                EndpointStatusCommand::cells,
                                EndpointStatusCommand::json));
    }

    private Report report(Channel channel) {
        StatusResponse status =
                endpoints
                        .limited(MaintenanceGrpc.newBlockingStub(channel))
                        .status(StatusRequest.getDefaultInstance());
        try {
            VersionResponse own =
                    endpoints
                            .limited(AdminGrpc.newBlockingStub(channel))
                            .version(VersionRequest.getDefaultInstance());
            return new Report(status, Optional.of(own));
        } catch (StatusRuntimeException notTold) {
            // Etcd and programs of level 0 have no such service, and their status counts too.
            return new Report(status, Optional.empty());
        }
    }

    private static Map<String, Object> json(String endpoint, Report report) {
        Map<String, Object> fields =
                AnswerFields.of(endpoint, "Status", AnswerFields.status(report.status()));
        report.own().ifPresent(own -> fields.put("MetaStore", AnswerFields.version(own)));
        return fields;
    }

    private static List<Object> cells(String endpoint, Report report) {
        StatusResponse status = report.status();
        long size = status.getDbSize();
        long unused = size == 0 ? 0 : PERCENT - PERCENT * status.getDbSizeInUse() / size;
        List<Object> cells = new ArrayList<>();
        cells.add(endpoint);
        cells.add(Long.toHexString(status.getHeader().getMemberId()));
        cells.add(status.getVersion());
        cells.add(status.getStorageVersion());
        cells.add(ByteSize.text(size));
        cells.add(ByteSize.text(status.getDbSizeInUse()));
        cells.add(unused + "%");
        cells.add(ByteSize.text(status.getDbSizeQuota()));
        cells.add(status.getLeader() == status.getHeader().getMemberId());
        cells.add(status.getIsLearner());
        cells.add(status.getRaftTerm());
        cells.add(status.getRaftIndex());
        cells.add(status.getRaftAppliedIndex());
        cells.add(status.getErrorsList().stream().collect(Collectors.joining("; ")));
        cells.add(report.own().map(own -> own.getProgram().getVersion()).orElse(""));
        cells.add(report.own().map(own -> String.valueOf(own.getLevel())).orElse(""));
        return cells;
    }
}
