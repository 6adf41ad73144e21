package io.metastore.cli.etcdctl.cluster;

import io.metastore.cli.output.GoJson;
import io.metastore.cli.tool.CommandGroup;
import io.metastore.cli.tool.MemberId;
import io.metastore.cli.tool.ToolContext;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The flags and the help of {@code metastore member}. */
public final class MemberTool {
    /** The abbreviations of etcdctl, for linearizable and serializable. */
    enum Consistency {
        l,
        s
    }

    static final class PeerUrls {
        @Option(
                names = "--peer-urls",
                split = ",",
                required = true,
                paramLabel = "<url>",
                description = "URLs at which other members reach this member, separated by commas.")
        private List<String> urls = List.of();
    }

    private MemberTool() {}

    public static CommandLine tree(ToolContext context) {
        String description =
                "Lists, adds, promotes, updates and removes members of a running cluster.";
        CommandLine group = CommandGroup.of(context, "member", description);
        return CommandGroup.withMethods(
                group, MemberTool.class, "list", "add", "promote", "update", "remove");
    }

    @Command(
            name = "list",
            description = {
                "Lists the members of the cluster.",
                "A member that has not started yet has no name and no client URLs.%n"
            },
            footer = {"", "Example:", "  metastore member list -w table"})
    static void list(
            @Mixin ToolCall call,
            @Option(
                            names = "--consistency",
                            paramLabel = "<l|s>",
                            defaultValue = "l",
                            description =
                                    "Consistency of the read: l for linearizable, s for serializable (l).")
                    Consistency consistency) {
        print(call, call.send(members -> members.list(consistency == Consistency.l)));
    }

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
    static void add(
            @Mixin ToolCall call,
            @Mixin PeerUrls peer,
            @Option(
                            names = "--learner",
                            description =
                                    "Add the member as a non-voting learner; promote it later.")
                    boolean learner,
            @Parameters(
                            paramLabel = "NAME",
                            description = "Name of the new member; start it with the same --name.")
                    String name) {
        print(call, call.send(members -> members.add(name, peer.urls, learner)));
    }

    @Command(
            name = "promote",
            description = {
                "Promotes a learner to a voting member.",
                "Fails until the learner has caught up with the leader; retry until it succeeds.%n"
            },
            footer = {"", "Example:", "  metastore member promote 8e9e05c52164694d"})
    static void promote(
            @Mixin ToolCall call,
            @Parameters(paramLabel = "ID", description = "ID of the learner.") MemberId id) {
        print(call, call.send(members -> members.promote(id.value())));
    }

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
    static void update(
            @Mixin ToolCall call,
            @Mixin PeerUrls peer,
            @Parameters(paramLabel = "ID", description = "ID of the member.") MemberId id) {
        print(call, call.send(members -> members.update(id.value(), peer.urls)));
    }

    @Command(
            name = "remove",
            description = {
                "Removes a member from the cluster. The member stops.",
                "Its data cannot be reused. To bring the member back, add it"
                        + " again and start it with an empty data directory.%n"
            },
            footer = {"", "Example:", "  metastore member remove 8e9e05c52164694d"})
    static void remove(
            @Mixin ToolCall call,
            @Parameters(paramLabel = "ID", description = "ID of the member.") MemberId id) {
        print(call, call.send(members -> members.remove(id.value())));
    }

    private static void print(ToolCall call, MembersAnswer response) {
        if (call.isSimple() && !response.changed().isEmpty()) {
            call.context().console().print(response.changed() + "\n");
        } else {
            call.print(response.rows(), () -> json(response));
        }
    }

    private static Map<String, @Nullable Object> json(MembersAnswer response) {
        Map<String, @Nullable Object> fields = GoJson.fields(response.message());
        if (fields.containsKey("member")) {
            // The new member comes last.
            fields.put("member", fields.remove("member"));
        }
        return fields;
    }
}
