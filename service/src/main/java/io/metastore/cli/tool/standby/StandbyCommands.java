package io.metastore.cli.tool.standby;

import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.Form;
import io.metastore.cli.tool.TextTable;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.agent.Members;
import io.metastore.cli.tool.connection.ConnectionFlags;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.text.ControlCharacters;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The group {@code standby}, and its command {@code status}. */
public final class StandbyCommands {
    private StandbyCommands() {}

    public static Command command() {
        return Command.group(
                        "standby",
                        "Keeps a second cluster equal to MetaStore or etcd, and switches over to it.",
                        FollowCommand.command(),
                        Command.of(
                                        "status",
                                        "",
                                        "Shows whether a cluster is a primary or a standby, and how far it is behind.",
                                        StandbyCommands::status)
                                .explained(
                                        "The exit code is 3 if a standby loads its first copy, is more than 10 s behind, or cannot follow any more.")
                                .with(Form.FLAG),
                        SwitchCommand.command(),
                        PromoteCommand.command(),
                        LostCommand.command(),
                        CancelCommand.command())
                .with(ConnectionFlags.OF_TOOLS);
    }

    /** What a command does that waits for a cluster. */
    @FunctionalInterface
    interface Waiting {
        int run(Invocation call) throws InterruptedException;
    }

    static Command.Action waiting(Waiting action) {
        return call -> {
            try {
                return action.run(call);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ToolFailure("interrupted", e);
            }
        };
    }

    private static int status(Invocation call) {
        try (var site = Members.site(ConnectionOptions.of(call.arguments()))) {
            StandbyStatusResponse status = site.status();
            call.console().print(text(status, Form.of(call.arguments())));
            return StandbyText.keepsUp(status) ? ExitCode.OK : FollowCommand.BROKEN;
        }
    }

    private static String text(StandbyStatusResponse status, Form form) {
        Map<String, String> facts = StandbyText.facts(status);
        return switch (form) {
            case json -> StandbyText.json(status);
            case table ->
                    TextTable.of(
                            List.of(List.copyOf(facts.keySet()), List.copyOf(facts.values())),
                            false);
            case simple ->
                    facts.entrySet().stream()
                            .map(
                                    fact ->
                                            "%-9s %s\n"
                                                    .formatted(
                                                            fact.getKey() + ":",
                                                            ControlCharacters.escaped(
                                                                    fact.getValue())))
                            .collect(Collectors.joining());
        };
    }
}
