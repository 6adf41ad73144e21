package io.metastore.cli.tool.standby;

import io.metastore.api.TenantFacts;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.Form;
import io.metastore.cli.tool.TextTable;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.agent.Members;
import io.metastore.cli.tool.connection.ConnectionFlags;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.copy.ClusterClient;
import io.metastore.text.ControlCharacters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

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
                                        waiting(StandbyCommands::status))
                                .explained(
                                        "The exit code is 3 if a standby loads its first copy, is more than 10 s behind, or cannot follow any more.")
                                .with(Form.FLAG, AllTenants.FLAG),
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

    private static int status(Invocation call) throws InterruptedException {
        var options = ConnectionOptions.of(call.arguments());
        boolean all = AllTenants.areWanted(call.arguments());
        Form form = Form.of(call.arguments());
        try (ClusterClient site = Members.site(options);
                ClusterClient shared = site.sharing()) {
            StandbyStatusResponse status = site.status();
            Map<String, StandbyStatusResponse> tenants = new ConcurrentSkipListMap<>();
            int exitCode =
                    AllTenants.run(
                            all ? AllTenants.of(shared, call.console()) : List.of(),
                            call.console(),
                            (name, console) -> {
                                tenants.put(name, shared.inTenant(name).status());
                                return ExitCode.OK;
                            });
            call.console()
                    .print(
                            form == Form.json
                                    ? StandbyText.json(status, tenants)
                                    : text(status, form) + StandbyText.table(tenants));
            if (!all) {
                Predicate<TenantInfo> isLeftOut =
                        tenant ->
                                !TenantFacts.isPrimary(tenant)
                                        || status.getState().getMode() != Mode.PRIMARY;
                AllTenants.noteLeftOut(site, options, call.console(), isLeftOut);
            }
            boolean keepsUp =
                    StandbyText.keepsUp(status)
                            && tenants.values().stream().allMatch(StandbyText::keepsUp)
                            && (!all || status.getState().getTenants().getMissingCount() == 0);
            return keepsUp ? exitCode : FollowCommand.BROKEN;
        }
    }

    private static String text(StandbyStatusResponse status, Form form) {
        Map<String, String> facts = StandbyText.facts(status);
        if (form == Form.table) {
            return TextTable.of(
                    List.of(List.copyOf(facts.keySet()), List.copyOf(facts.values())), false);
        }
        var text = new StringBuilder();
        for (var fact : facts.entrySet()) {
            String value = ControlCharacters.escaped(fact.getValue());
            text.append("%-9s %s\n".formatted(fact.getKey() + ":", value));
        }
        return text.toString();
    }
}
