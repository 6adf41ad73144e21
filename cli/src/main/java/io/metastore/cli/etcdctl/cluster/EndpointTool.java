package io.metastore.cli.etcdctl.cluster;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.SnapshotProgress;
import io.metastore.api.admin.StandbyStatusRequest;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.admin.VersionResponse;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc.MaintenanceBlockingStub;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.cli.etcdctl.cluster.EndpointAnswer.Layout;
import io.metastore.cli.etcdctl.cluster.EndpointCommands.Report;
import io.metastore.cli.etcdctl.cluster.EndpointHealthCommand.Health;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.tool.CommandGroup;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.text.ByteSize;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags and the help of {@code metastore endpoint}, and what it shows beyond etcdctl. */
public final class EndpointTool {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int PRIORITY_DEFAULT = 1;

    /** The columns of the status before this one are those of etcdctl. */
    private static final int ERRORS = StatusLayout.LAYOUT.headings().indexOf("errors");

    private static final int UNUSED =
            StatusLayout.LAYOUT.headings().indexOf("percentage not in use");

    static final class Scope {
        @Option(
                names = "--cluster",
                description = "Query every member of the cluster, not only --endpoints.")
        private boolean cluster;
    }

    /**
     * @param own empty if the member does not tell it
     * @param mode empty for a primary
     */
    private record Status(
            Report<StatusResponse> report, Optional<VersionResponse> own, String mode) {
        List<SnapshotProgress> snapshots() {
            return own.map(VersionResponse::getSnapshotsList).orElse(List.of());
        }

        /** Etcd and older programs have none, and count as the default. */
        int leaderPriority() {
            return own.filter(VersionResponse::hasLeaderPriority)
                    .map(VersionResponse::getLeaderPriority)
                    .orElse(PRIORITY_DEFAULT);
        }
    }

    private EndpointTool() {}

    public static CommandLine tree(ToolContext context) {
        String description = "Shows the status, health and data hash of individual members.";
        CommandLine group = CommandGroup.of(context, "endpoint", description);
        return CommandGroup.withMethods(group, EndpointTool.class, "status", "health", "hashkv");
    }

    @Command(
            name = "status",
            description = {
                "Shows the status of each member: role, Raft term and"
                        + " index, database size, and errors.",
                "The version is that of etcd's interface. The last two columns are MetaStore's own"
                        + " version and the level of the cluster; see metastore upgrade --help.",
                "While a member sends or receives a snapshot, a further column shows the progress.",
                "If a member has a --leader-priority other than 1, a column shows the priorities.",
                "If one belongs to a standby, a column shows the modes.",
                ""
            },
            footer = {"", "Example:", "  metastore endpoint status --cluster -w table"})
    static int status(@Mixin ToolCall call, @Mixin Scope scope) {
        List<String> headings = new ArrayList<>(StatusLayout.LAYOUT.headings().subList(0, ERRORS));
        headings.addAll(List.of("errors", "metastore version", "level"));
        return show(
                call,
                scope,
                all -> statusLayout(headings, all),
                (endpoint, channel) -> {
                    var status =
                            maintenance(call, channel).status(StatusRequest.getDefaultInstance());
                    return new Status(
                            new Report<>(endpoint, status),
                            version(call, channel),
                            mode(call, channel));
                });
    }

    private static Layout<Status> statusLayout(List<String> usual, List<Status> all) {
        boolean transfers = all.stream().anyMatch(status -> !status.snapshots().isEmpty());
        boolean priorities = all.stream().anyMatch(one -> one.leaderPriority() != PRIORITY_DEFAULT);
        boolean modes = all.stream().anyMatch(one -> !one.mode().isEmpty());
        List<String> headings = new ArrayList<>(usual);
        if (modes) {
            headings.add("mode");
        }
        if (priorities) {
            headings.add("leader priority");
        }
        if (transfers) {
            headings.add("snapshot transfer");
        }
        return new Layout<>(
                headings,
                one -> cells(one, modes, priorities, transfers),
                (one, lines) -> {},
                EndpointTool::json);
    }

    @Command(
            name = "health",
            description = {
                "Checks that each member is ready, serves a linearizable read and has no alarm.",
                "A member of a standby is healthy however far that is behind; see metastore standby status.",
                "The exit code is 1 if any member is unhealthy.%n"
            },
            footer = {"", "Example:", "  metastore endpoint health --cluster"})
    static void health(@Mixin ToolCall call, @Mixin Scope scope) {
        List<Health> all = new ArrayList<>();
        call.askEach(
                scope.cluster,
                (endpoint, channel) -> all.add(check(call, endpoint, channel)),
                (endpoint, reason) -> all.add(new Health(endpoint, "", reason)));
        Console console = call.context().console();
        if (call.isSimple()) {
            for (Health one : all) {
                if (one.isGood()) {
                    console.print(one.goodLine());
                } else {
                    console.error("%s is unhealthy: %s".formatted(one.endpoint(), one.error()));
                }
            }
        } else {
            print(call, all, EndpointHealthCommand.LAYOUT);
        }
        if (!all.stream().allMatch(Health::isGood)) {
            throw new ToolFailure("unhealthy cluster");
        }
    }

    @Command(
            name = "hashkv",
            description = {
                "Shows the hash of each member's history up to a revision.",
                "Members with the same data return the same hash for the same revision.%n"
            },
            footer = {"", "Example:", "  metastore endpoint hashkv --cluster --rev 1000 -w table"})
    static int hashkv(
            @Mixin ToolCall call,
            @Mixin Scope scope,
            @Option(
                            names = "--rev",
                            paramLabel = "<revision>",
                            defaultValue = "0",
                            description =
                                    "Hash the history up to this revision; 0 means each member's latest (0).")
                    long revision) {
        var request = HashKVRequest.newBuilder().setRevision(revision).build();
        return show(
                call,
                scope,
                all -> EndpointCommands.HASH,
                (endpoint, channel) ->
                        new Report<>(endpoint, maintenance(call, channel).hashKV(request)));
    }

    /** Returns the exit code, which is a failure if any member did not respond. */
    private static <T> int show(
            ToolCall call,
            Scope scope,
            Function<List<T>, Layout<T>> layout,
            BiFunction<String, Channel, T> question) {
        List<T> reports = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        call.askEach(
                scope.cluster,
                (endpoint, channel) -> reports.add(question.apply(endpoint, channel)),
                (endpoint, reason) -> failures.add(reason));
        failures.forEach(call.context().console()::error);
        print(call, reports, layout.apply(reports));
        return failures.isEmpty() ? ExitCode.OK : ExitCode.FAILURE;
    }

    private static <T> void print(ToolCall call, List<T> reports, Layout<T> layout) {
        call.print(
                new EndpointAnswer<>(reports, layout).table(),
                () -> reports.stream().map(layout.json()).toList());
    }

    private static MaintenanceBlockingStub maintenance(ToolCall call, Channel channel) {
        return call.limited(MaintenanceGrpc.newBlockingStub(channel));
    }

    private static Health check(ToolCall call, String endpoint, Channel channel) {
        String troubles = EndpointHealthCommand.troubles(maintenance(call, channel));
        if (!troubles.isEmpty()) {
            return new Health(endpoint, "", troubles);
        }
        String mode = mode(call, channel);
        long start = call.context().nanoTime().getAsLong();
        if (mode.isEmpty()) {
            EndpointHealthCommand.probe(call.limited(KVGrpc.newBlockingStub(channel)));
        } else {
            // It reads no keys linearizably, but this needs its majority just as well.
            var unused =
                    call.limited(ClusterGrpc.newBlockingStub(channel))
                            .memberList(
                                    MemberListRequest.newBuilder().setLinearizable(true).build());
        }
        long nanos = call.context().nanoTime().getAsLong() - start;
        var alarms = new LinkedHashSet<>(EndpointHealthCommand.alarms(maintenance(call, channel)));
        return alarms.isEmpty()
                ? new Health(endpoint, "%.3fms".formatted(nanos / NANOS_PER_MILLI), "", mode)
                : new Health(endpoint, "", "Active Alarm(s): " + String.join(", ", alarms));
    }

    /** Empty for a primary, and for a member that does not tell. */
    private static String mode(ToolCall call, Channel channel) {
        try {
            StandbyStatusResponse status =
                    call.limited(AdminGrpc.newBlockingStub(channel))
                            .standbyStatus(StandbyStatusRequest.getDefaultInstance());
            if (!status.getState().getObstacle().isEmpty()) {
                return "standby that cannot follow any more";
            }
            return switch (status.getState().getMode()) {
                case LOADING -> "standby, loading its first copy";
                case STANDBY ->
                        String.format(
                                Locale.ROOT, "standby, %.1f s behind", status.getLagMillis() / 1e3);
                default -> "";
            };
        } catch (StatusRuntimeException notTold) {
            return "";
        }
    }

    private static Optional<VersionResponse> version(ToolCall call, Channel channel) {
        try {
            var admin = call.limited(AdminGrpc.newBlockingStub(channel));
            return Optional.of(admin.version(VersionRequest.getDefaultInstance()));
        } catch (StatusRuntimeException notTold) {
            // Etcd and programs of level 0 have no such service, and their status counts too.
            return Optional.empty();
        }
    }

    private static List<String> cells(
            Status status, boolean modes, boolean priorities, boolean transfers) {
        StatusResponse response = status.report().response();
        List<String> cells =
                new ArrayList<>(
                        StatusLayout.LAYOUT.cells().apply(status.report()).subList(0, ERRORS));
        if (response.getDbSize() == 0) {
            cells.set(UNUSED, "0%");
        }
        cells.add(String.join("; ", response.getErrorsList()));
        cells.add(status.own().map(own -> own.getProgram().getVersion()).orElse(""));
        cells.add(status.own().map(own -> String.valueOf(own.getLevel())).orElse(""));
        if (modes) {
            cells.add(status.mode().isEmpty() ? "primary" : status.mode());
        }
        if (priorities) {
            cells.add(String.valueOf(status.leaderPriority()));
        }
        if (transfers) {
            cells.add(
                    String.join(
                            "; ", status.snapshots().stream().map(EndpointTool::text).toList()));
        }
        return cells;
    }

    private static String text(SnapshotProgress snapshot) {
        long total = snapshot.getTotalBytes();
        return "%s %x: %s%s"
                .formatted(
                        snapshot.getSending() ? "to" : "from",
                        snapshot.getMemberId(),
                        ByteSize.text(snapshot.getBytes()),
                        total == 0 ? "" : " of " + ByteSize.text(total));
    }

    private static Map<String, @Nullable Object> json(Status status) {
        Map<String, @Nullable Object> shown = GoJson.fields(status.report().response());
        shown.remove("downgradeInfo");
        shown.putIfAbsent("storageVersion", "");
        var fields =
                EndpointCommands.json(new Report<>(status.report().endpoint(), shown), "Status");
        status.own().ifPresent(own -> fields.put("MetaStore", versionFields(own)));
        if (!status.mode().isEmpty()) {
            fields.put("Mode", status.mode());
        }
        return fields;
    }

    /** Etcdctl has no such object, so zeros are not omitted. */
    private static Map<String, Object> versionFields(VersionResponse version) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("version", version.getProgram().getVersion());
        fields.put("commit", version.getProgram().getCommit());
        fields.put("highestLevel", version.getProgram().getHighestLevel());
        fields.put("level", version.getLevel());
        if (version.hasLeaderPriority()) {
            fields.put("leaderPriority", version.getLeaderPriority());
        }
        if (version.getSnapshotsCount() > 0) {
            fields.put(
                    "snapshots",
                    version.getSnapshotsList().stream().map(EndpointTool::snapshotFields).toList());
        }
        return fields;
    }

    private static Map<String, Object> snapshotFields(SnapshotProgress snapshot) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("member", Long.toHexString(snapshot.getMemberId()));
        fields.put("sending", snapshot.getSending());
        fields.put("bytes", snapshot.getBytes());
        fields.put("totalBytes", snapshot.getTotalBytes());
        return fields;
    }
}
