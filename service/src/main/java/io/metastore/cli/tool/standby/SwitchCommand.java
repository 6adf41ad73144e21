package io.metastore.cli.tool.standby;

import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.cli.flags.Terminal;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.snapshot.WorkOption;
import io.metastore.continuous.WorkDirectory;
import io.metastore.copy.Site;
import io.metastore.text.ExplainedFailure;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks, asks, and runs a {@link Switch}. */
@Command(
        name = "switch",
        description = {
            "Makes the standby (--endpoints) the primary in place of --from, without losing anything.",
            "It checks both clusters, says what it will do, and asks. Writes pause for a moment. Until the last step, --abort undoes it. After an interruption, repeat it.%n"
        },
        footer = {
            "",
            "  metastore standby switch --from old:2379 --endpoints new:2379",
            "  metastore standby switch --from etcd:2379 --endpoints new:2379 --stop-command 'systemctl stop etcd'",
            "Exits with 1 if the source still takes writes, and with 3 if they may be blocked."
        })
final class SwitchCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private SourceOptions source = new SourceOptions();
    @Mixin private ConnectionOptions target = new ConnectionOptions();
    @Mixin private WorkOption work = new WorkOption();

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Only check, and say what would be done.")
    private boolean dryRun;

    @Option(names = "--abort", description = "Undo a switch that has not promoted the standby.")
    private boolean abort;

    @Option(
            names = "--target-gone",
            description =
                    "With --abort: do not ask the standby. You vouch that it never takes writes again.")
    private boolean targetGone;

    @Option(
            names = "--skip-hash-check",
            description =
                    "Do not compare all data first. That reads it, and can delay the writes of etcd.")
    private boolean skipHashes;

    @Option(
            names = "--timeout",
            paramLabel = "<duration>",
            description =
                    "Undo the switch if writes pause for longer, not counting the stop of etcd (30s).")
    private Duration timeout = Duration.ofSeconds(30);

    @Option(
            names = "--stop-command",
            paramLabel = "<command>",
            description =
                    "A shell command that stops all members of etcd. Without it, you are asked to.")
    private String stopCommand = "";

    @Option(
            names = "--stop-timeout",
            paramLabel = "<duration>",
            description = "Undo the switch if etcd has not stopped after this time (10m).")
    private Duration stopTimeout = Duration.ofMinutes(10);

    @Option(
            names = "--source-stopped",
            description =
                    "Take members of etcd that cannot be reached as stopped, not only those that refuse connections. Also needed if etcd has stopped while no switch was running.")
    private boolean sourceStopped;

    SwitchCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (abort && dryRun) {
            throw new ToolUsageException("--abort and --dry-run exclude each other");
        }
        if (targetGone && !abort) {
            throw new ToolUsageException("--target-gone needs --abort");
        }
        try (Sites sites = Sites.of(source, target)) {
            return targetGone ? abortAlone(sites.source()) : withTarget(sites);
        }
    }

    /** Exit code 1 promises that the source takes writes, unless the target does. */
    private int withTarget(Sites sites) throws InterruptedException {
        boolean promoted = false;
        try {
            StandbyStatusResponse standby = sites.target().status();
            promoted = standby.getState().getMode() == Mode.PRIMARY;
            return promoted ? alreadyPrimary(sites, standby.getState()) : run(sites, standby);
        } catch (Switch.Undecided e) {
            context.console().error("writes are still blocked: " + e.getMessage());
            return Switch.BLOCKED;
        } catch (ExplainedFailure e) {
            if (promoted || takesWrites(sites.source())) {
                throw e;
            }
            context.console()
                    .error(
                            "%s\nWrites may be blocked. Repeat the command to finish the switch, or add --abort to undo it; if the standby is lost for good, --abort --target-gone."
                                    .formatted(e.getMessage()));
            return Switch.BLOCKED;
        }
    }

    private static boolean takesWrites(Site source) {
        try {
            source.requirePrimary();
            return !AlarmFence.isBlocked(source);
        } catch (ExplainedFailure unknown) {
            return false;
        }
    }

    private int abortAlone(Site source) {
        try {
            StandbyStatusResponse status = source.statusUnlessEtcd();
            if (status == null) {
                AlarmFence.openWithoutTarget(source);
            } else if (status.getState().getYielded()) {
                source.changeMode(Site.change(Action.RESUME, status));
            }
            source.requirePrimary();
        } catch (ExplainedFailure e) {
            context.console().error("writes may be blocked: " + e.getMessage());
            return Switch.BLOCKED;
        }
        context.console()
                .print(
                        "%s takes writes. Empty the data directories of its standby before that runs again.\n"
                                .formatted(source));
        return ExitCode.OK;
    }

    private int run(Sites sites, StandbyStatusResponse standby) throws InterruptedException {
        StandbyState state = standby.getState();
        if (state.getMode() == Mode.LOADING || state.getYielded()) {
            throw new ToolFailure(
                    "%s does not follow yet. Run metastore standby follow until it has caught up, or standby cancel to give up its first copy"
                            .formatted(sites.target()));
        }
        long sourceId = state.getPrimaryClusterId();
        var etcd =
                new AlarmFence(
                        sites,
                        sourceId,
                        standby.getClusterId(),
                        new AlarmFence.Stop(stopCommand, stopTimeout, sourceStopped),
                        context.console());
        boolean stopped = !abort && etcd.hasStoppedSealed(state);
        Fence fence =
                stopped || isEtcd(sites, state)
                        ? etcd
                        : new ModeFence(sites, standby.getClusterId());
        var change = new Switch(sites, state, fence, context.console());
        if (abort) {
            return change.undo(ExitCode.OK);
        }
        describe(sites, standby, stopped ? null : fence);
        if (dryRun) {
            return ExitCode.OK;
        }
        confirm();
        var reminder =
                new ExitHook(
                        () ->
                                context.console()
                                        .error(
                                                "interrupted; writes may be blocked. Repeat the command, or undo it with --abort"));
        try (reminder;
                WorkDirectory directory = work.open()) {
            return change.run(timeout, directory.path());
        } catch (IOException e) {
            throw new ToolFailure("cannot use --work-dir: " + Reasons.of(e), e);
        }
    }

    /** The source may be gone by now, so it is known by its URLs first. */
    private int alreadyPrimary(Sites sites, StandbyState state) {
        boolean switched =
                state.hasPromotion()
                        && Switch.isPromoted(
                                state,
                                state.getPrimary().equals(sites.source().toString())
                                        ? state.getPrimaryClusterId()
                                        : sites.source().memberStatus().getHeader().getClusterId());
        if (!switched || abort) {
            throw new ToolFailure(
                    sites.target()
                            + (switched
                                    ? " has been promoted, so the switch cannot be undone. Follow it, and switch back"
                                    : " is a primary, not a standby of " + sites.source()));
        }
        context.console().print("Switched already: %s is the primary.\n".formatted(sites.target()));
        return ExitCode.OK;
    }

    /** Also checks that the source is the primary of the standby. */
    private static boolean isEtcd(Sites sites, StandbyState standby) {
        if (sites.source().memberStatus().getHeader().getClusterId()
                != standby.getPrimaryClusterId()) {
            throw new ToolFailure(
                    "%s is the standby of another cluster, %s"
                            .formatted(sites.target(), standby.getPrimary()));
        }
        StandbyStatusResponse status = sites.source().statusUnlessEtcd();
        if (status != null && status.getImportBytesMax() == 0) {
            throw new ToolFailure(
                    "%s is a MetaStore that cannot be a standby yet. Upgrade it first, and run metastore upgrade finish"
                            .formatted(sites.source()));
        }
        if (status != null
                && status.getState().getMode() != Mode.PRIMARY
                && !status.getState().getYielded()) {
            throw new ToolFailure(
                    "%s is a standby; the primary is %s"
                            .formatted(sites.source(), status.getState().getPrimary()));
        }
        return status == null;
    }

    /**
     * @param fence null if etcd has been stopped
     */
    private void describe(Sites sites, StandbyStatusResponse standby, @Nullable Fence fence)
            throws InterruptedException {
        var text = new StringBuilder();
        List<String> steps = new ArrayList<>();
        if (fence == null) {
            text.append(
                    "An earlier switch has copied etcd up to revision %d, and etcd is stopped. Go on only if its alarm has not been disarmed since.\n"
                            .formatted(standby.getRevision()));
        } else {
            text.append(
                    fence.isClosed()
                            ? "An earlier switch has blocked the writes of the source.\n"
                            : SwitchChecks.run(sites, standby, !skipHashes));
            steps.addAll(fence.plan());
        }
        steps.add(
                "%s becomes the primary. Until then, --abort undoes everything."
                        .formatted(sites.target()));
        for (int i = 0; i < steps.size(); i++) {
            text.append("  %d. %s\n".formatted(i + 1, steps.get(i)));
        }
        context.console().print(text.toString());
    }

    private void confirm() {
        if (yes) {
            return;
        }
        Terminal terminal = Terminal.ofProcess(Map.of());
        if (!terminal.interaction().answers()) {
            throw new ToolFailure("nothing was changed; add --yes to switch");
        }
        if (!terminal.confirm("Switch now?")) {
            throw new ToolFailure("nothing was changed");
        }
    }
}
