package io.metastore.cli.etcdctl.cluster;

import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.cli.etcdctl.cluster.EndpointAnswer.Layout;
import io.metastore.cli.etcdctl.cluster.EndpointCommands.Report;
import io.metastore.cli.output.Lines;
import io.metastore.text.ByteSize;
import java.util.List;

/** How the status of a member is shown. */
final class StatusLayout {
    private static final long PERCENT = 100;

    static final Layout<Report<StatusResponse>> LAYOUT =
            new Layout<>(
                    List.of(
                            "endpoint",
                            "ID",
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
                            "downgrade target version",
                            "downgrade enabled"),
                    report -> cells(report.endpoint(), report.response()),
                    (report, lines) -> fields(report.endpoint(), report.response(), lines),
                    report -> EndpointCommands.json(report, "Status"));

    private StatusLayout() {}

    private static List<String> cells(String endpoint, StatusResponse status) {
        long used = status.getDbSizeInUse() * PERCENT / Math.max(1, status.getDbSize());
        return List.of(
                endpoint,
                Long.toHexString(status.getHeader().getMemberId()),
                status.getVersion(),
                status.getStorageVersion(),
                ByteSize.text(status.getDbSize()),
                ByteSize.text(status.getDbSizeInUse()),
                PERCENT - used + "%",
                ByteSize.text(status.getDbSizeQuota()),
                Boolean.toString(status.getLeader() == status.getHeader().getMemberId()),
                Boolean.toString(status.getIsLearner()),
                Long.toString(status.getRaftTerm()),
                Long.toString(status.getRaftIndex()),
                Long.toString(status.getRaftAppliedIndex()),
                String.join(", ", status.getErrorsList()),
                status.getDowngradeInfo().getTargetVersion(),
                Boolean.toString(status.getDowngradeInfo().getEnabled()));
    }

    private static void fields(String endpoint, StatusResponse status, Lines lines) {
        lines.header(status.getHeader());
        lines.quotedField("Version", status.getVersion());
        lines.quotedField("StorageVersion", status.getStorageVersion());
        lines.field("DBSize", status.getDbSize());
        lines.field("DBSizeInUse", status.getDbSizeInUse());
        lines.field("DBSizeQuota", status.getDbSizeQuota());
        lines.field("Leader", Long.toUnsignedString(status.getLeader()));
        lines.field("IsLearner", status.getIsLearner());
        lines.field("RaftIndex", status.getRaftIndex());
        lines.field("RaftAppliedIndex", status.getRaftAppliedIndex());
        lines.field("Errors", "[" + String.join(" ", status.getErrorsList()) + "]");
        lines.quotedField("Endpoint", endpoint);
        lines.quotedField("DowngradeTargetVersion", status.getDowngradeInfo().getTargetVersion());
        lines.field("DowngradeEnabled", status.getDowngradeInfo().getEnabled());
    }
}
