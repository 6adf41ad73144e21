package io.metastore.cli.tool.standby;

import io.metastore.api.TenantFacts;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.api.tenant.TenantResponse;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.agent.AgentOptions;
import io.metastore.cli.tool.agent.Members;
import io.metastore.cli.tool.pool.Addresses;
import io.metastore.cli.tool.pool.Pool;
import io.metastore.cli.tool.pool.Survey;
import io.metastore.cli.tool.pool.Survey.Claim;
import io.metastore.cli.tool.snapshot.WorkOption;
import io.metastore.cli.tool.tenant.TenantCommands;
import io.metastore.cli.tool.tenant.TenantText;
import io.metastore.continuous.WorkDirectory;
import io.metastore.copy.Host;
import io.metastore.copy.Site;
import io.metastore.copy.follower.Follower;
import io.metastore.copy.follower.FollowerStatus;
import io.metastore.text.ByteSize;
import io.metastore.text.ExplainedFailure;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves a tenant to another cluster of a pool. It has no state of its own: the places and modes in
 * the clusters tell a repeated command where to go on (docs/pools.md).
 */
public final class MoveCommand {
    private static final long SPOOL_BYTES = 8L << 30;
    private static final long POLL_MILLIS = 50;

    /**
     * For another program to set an address back, before a client meets a cluster without the
     * tenant.
     */
    private static final long AWAIT_BACK_MILLIS = 3000;

    private final Invocation call;
    private final Arguments flags;
    private final Console console;
    private final String name;
    private final Pool pool;
    private final Addresses addresses;

    /** Whether an end of the command would leave all clients served. */
    private volatile boolean copying;

    private MoveCommand(Invocation call) {
        this.call = call;
        flags = call.arguments();
        console = call.console();
        name = flags.word(0);
        Pool given = Pool.of(flags);
        if (given == null) {
            throw new ToolUsageException("--pool is missing; see docs/pools.md for the file");
        }
        pool = given;
        addresses = Addresses.of(pool, call).within(flags.duration("address-timeout"));
    }

    public static Command command() {
        return Command.of(
                        "move",
                        "<name>",
                        "Moves a tenant to another cluster of a pool, while its clients go on.",
                        StandbyCommands.waiting(call -> new MoveCommand(call).run()))
                .explained(
"""
It copies the tenant with all revisions, leases and users, and then moves its address. Requests wait for a moment. After an interruption, repeat it, or undo it with --abort.
Exits with 1 if the tenant is served where it was, and with 3 if its clients may be blocked.""")
                .with(
                        Flag.text("to", "The cluster of the pool that gets the tenant."),
                        Flag.bool("abort", "Undo a move whose target has not taken over."),
                        Flag.bool(
                                "target-gone",
                                "With --abort: do not ask the target. You vouch that it never serves the tenant."),
                        Flag.bool(
                                "overcommit",
                                "Let the quotas at the target add up to more than it has."),
                        Flag.bool(
                                "skip-hash-check",
                                "Do not compare all data before the address moves."),
                        Flag.bool(
                                "await-address",
                                "Another program moves the address when the target is arriving; only wait for that."),
                        Flag.duration(
                                "timeout", "30s", "Undo the move if requests wait for longer."),
                        Flag.duration(
                                "address-timeout",
                                "2m",
                                "Undo the move if the host names do not lead to the target after this time."),
                        BackupFlags.WORK_DIR)
                .examples(
                        "tenant move acme --pool pool.yaml --to b",
                        "tenant move acme --pool pool.yaml --abort");
    }

    private int run() throws InterruptedException {
        if (flags.isOn("target-gone") && !flags.isOn("abort")) {
            throw new ToolUsageException("--target-gone needs --abort");
        }
        if (flags.text("to").isEmpty() && !flags.isOn("abort")) {
            throw new ToolUsageException(
                    "--to is missing; name one of "
                            + String.join(", ", pool.file().clusters().keySet()));
        }
        if (!addresses.areManaged() && !flags.isOn("await-address")) {
            throw new ToolUsageException(
                    "nothing would move the address; give the pool a section haproxy, or use --address-command or --await-address");
        }
        return flags.isOn("abort")
                ? abort()
                : move(pool.file().cluster("to", flags.text("to")).name());
    }

    private int move(String to) throws InterruptedException {
        Survey survey = pool.survey(true);
        Claim owner = survey.owner(name);
        if (survey.failures().containsKey(to)) {
            console.error(
                    "the cluster %s does not respond: %s".formatted(to, survey.failures().get(to)));
            return survey.claims(name).stream().anyMatch(claim -> claim.is(TenantPlace.LEAVING))
                    ? Switch.BLOCKED
                    : ExitCode.FAILURE;
        }
        Claim left =
                find(
                        survey,
                        claim ->
                                !claim.equals(owner)
                                        && claim.is(TenantPlace.HERE, TenantPlace.LEAVING));
        if (owner.cluster().equals(to) && !owner.is(TenantPlace.LEAVING)) {
            addresses.follow(name, hosts(owner.tenant()), to);
            return finish(left, to, "The tenant %s is in the cluster %s.".formatted(name, to));
        }
        Claim other =
                find(
                        survey,
                        claim ->
                                claim.is(TenantPlace.COPYING, TenantPlace.ARRIVING)
                                        && !claim.cluster().equals(to)
                                        && claim.tenant().getGeneration()
                                                >= owner.tenant().getGeneration());
        String busy =
                other != null
                        ? other.cluster()
                        : left != null ? owner.cluster() : owner.tenant().getOtherCluster();
        if (!busy.isEmpty() && !busy.equals(to)) {
            throw new ToolFailure(
                    "%s is moving to %s. Finish that with --to %s, or undo it with --abort"
                            .formatted(name, busy, busy));
        }
        try (var source = new TenantAt(pool, owner.cluster(), name);
                var target = new TenantAt(pool, to, name);
                var sites =
                        new Sites(
                                Members.site(source.inside),
                                Members.site(target.inside),
                                source.inside,
                                target.inside);
                WorkDirectory work = WorkOption.open(flags);
                var reminder =
                        new ExitHook(
                                () -> {
                                    console.error(
                                            "interrupted; %s. Repeat the command, or undo it with --abort"
                                                    .formatted(
                                                            copying
                                                                    ? "the source still serves the tenant"
                                                                    : "clients may be blocked"));
                                    work.close();
                                })) {
            Claim there = find(survey, claim -> claim.cluster().equals(to));
            copying = there == null || there.is(TenantPlace.COPYING, TenantPlace.GONE);
            if (copying) {
                requireRoom(work.path(), owner.tenant());
            }
            begin(source, target, there);
            try {
                return transfer(source, target, sites, work.path());
            } catch (ExplainedFailure e) {
                console.error("the move has failed: " + e.getMessage());
                return undone();
            }
        } catch (IOException e) {
            throw new ToolFailure("cannot use --work-dir: " + Reasons.of(e), e);
        }
    }

    private static void requireRoom(Path work, TenantInfo tenant) throws IOException {
        long free = Files.getFileStore(work).getUsableSpace();
        long needed = TenantFacts.moveBytes(tenant.getSizeBytes());
        if (free < needed) {
            throw new ToolFailure(
                    "--work-dir has room for %s, but the copy may need %s; free that disk, or name another one"
                            .formatted(ByteSize.text(free), ByteSize.text(needed)));
        }
    }

    private @Nullable Claim find(Survey survey, Predicate<Claim> wanted) {
        return survey.claims(name).stream().filter(wanted).findFirst().orElse(null);
    }

    private static List<String> hosts(TenantInfo tenant) {
        return tenant.getSettings().getHosts().getValuesList();
    }

    /** Makes sure that the target has a copy which belongs to this move. */
    private void begin(TenantAt source, TenantAt target, @Nullable Claim there) {
        TenantInfo tenant = source.read();
        if (there != null && !there.is(TenantPlace.GONE)) {
            if (there.tenant().getGeneration() > tenant.getGeneration()
                    && there.tenant().getClusterId() == tenant.getClusterId()) {
                return;
            }
            target.discard(there.tenant());
        }
        String obstacle =
                hosts(tenant).isEmpty()
                        ? "it has no host name, so its clients could not follow. Give it one with metastore tenant set --host"
                        : !TenantFacts.isPrimary(tenant) || tenant.getPlace() != TenantPlace.HERE
                                ? "it is a standby, or an earlier move must be undone with --abort"
                                : tenant.getAlarmsCount() > 0
                                        ? "it has the alarm %s. Raise its quota, or compact it"
                                                .formatted(tenant.getAlarms(0))
                                        : "";
        if (!obstacle.isEmpty()) {
            throw new ToolFailure("cannot move %s: %s".formatted(name, obstacle));
        }
        try {
            target.add(tenant, source.cluster, flags.isOn("overcommit"));
        } catch (ExplainedFailure e) {
            throw new ToolFailure(TenantCommands.inFlags(String.valueOf(e.getMessage())), e);
        }
        console.err()
                .printf(
                        "Copying %s from %s to %s: %s.%n",
                        name, source.cluster, target.cluster, TenantText.size(tenant))
                .flush();
    }

    private int transfer(TenantAt source, TenantAt target, Sites sites, Path work)
            throws InterruptedException {
        TenantInfo original = source.persist(source::read);
        if (original.getPlace() == TenantPlace.HERE) {
            follow(sites, target, work);
        }
        copying = false;
        StandbyStatusResponse copy = target.persist(sites.target()::status);
        var fence =
                new MoveFence(
                        pool,
                        addresses,
                        source,
                        target,
                        new ModeFence(sites, copy.getClusterId()),
                        flags.duration("address-timeout"));
        int code =
                new Switch(sites, copy.getState(), fence, console)
                        .run(flags.duration("timeout"), work);
        if (code != ExitCode.OK) {
            return code == Switch.BLOCKED ? code : undone();
        }
        return finish(
                new Claim(source.cluster, original),
                target.cluster,
                "Moved the tenant %s from %s to %s. Writes waited for %d ms."
                        .formatted(name, source.cluster, target.cluster, fence.pausedMillis()));
    }

    /** Returns when the copy is close behind, and has been compared. */
    private void follow(Sites sites, TenantAt target, Path work) throws InterruptedException {
        Host host = sites.source().host();
        var status =
                new FollowerStatus(host, AgentOptions.log(sites.source(), console), SPOOL_BYTES);
        CompletableFuture<Boolean> follower =
                host.start(
                        "follower",
                        () -> {
                            try (Site from = sites.source().another();
                                    Site to = sites.target().another()) {
                                return new Follower(from, to, () -> null, work, status).run();
                            }
                        });
        try {
            while (!status.isReady()) {
                if (host.await(follower, POLL_MILLIS)) {
                    Host.check(follower);
                    throw new ToolFailure(
                            "the copy cannot catch up any more; repeat the command for a new one");
                }
                if (target.persist(target::read).getAlarmsCount() > 0) {
                    throw new ToolFailure(
                            "the copy exceeds the quota; raise that, and repeat the command");
                }
            }
            var unused =
                    SwitchChecks.run(
                            sites,
                            target.persist(sites.target()::status),
                            !flags.isOn("skip-hash-check"));
        } finally {
            follower.cancel(true);
        }
    }

    /**
     * The target is the primary, and serves new requests already.
     *
     * @param from null if no cluster that responds still has the tenant
     */
    private int finish(@Nullable Claim from, String to, String result) {
        TenantInfo arrived;
        try (var target = new TenantAt(pool, to, name)) {
            arrived =
                    target.persist(
                            () -> {
                                TenantInfo seen = target.read();
                                long above = from == null ? 0 : from.tenant().getGeneration() + 1;
                                return target.place(
                                        seen,
                                        TenantPlace.HERE,
                                        Math.max(seen.getGeneration(), above),
                                        "");
                            });
            if (from != null) {
                try (var source = new TenantAt(pool, from.cluster(), name)) {
                    var unused =
                            source.persist(
                                    () -> {
                                        TenantInfo seen = source.read();
                                        return source.place(
                                                seen, TenantPlace.GONE, seen.getGeneration(), to);
                                    });
                }
            }
        } catch (ExplainedFailure e) {
            console.error(
                    "%s has taken over, but the move is not finished: %s\nRepeat the command."
                            .formatted(to, e.getMessage()));
            return Switch.BLOCKED;
        }
        return TenantCommands.print(
                call, TenantResponse.newBuilder().setTenant(arrived).build(), result + "\n");
    }

    private int undone() {
        return abort() == ExitCode.OK ? ExitCode.FAILURE : Switch.BLOCKED;
    }

    private int abort() {
        Survey survey = pool.survey(true);
        Claim owner = survey.owner(name);
        Claim left =
                find(
                        survey,
                        claim ->
                                !claim.equals(owner)
                                        && claim.is(TenantPlace.HERE, TenantPlace.LEAVING));
        if (left != null || owner.is(TenantPlace.ARRIVING)) {
            console.error(
                    "%s has taken over, so the move cannot be undone. Finish it with --to %s, and move back"
                            .formatted(owner.cluster(), owner.cluster()));
            return ExitCode.FAILURE;
        }
        List<Claim> copies =
                survey.claims(name).stream()
                        .filter(claim -> claim.is(TenantPlace.COPYING, TenantPlace.ARRIVING))
                        .toList();
        try (var source = new TenantAt(pool, owner.cluster(), name)) {
            // Another generation stops a running move, and outranks a copy that does not respond.
            TenantInfo back = source.persist(() -> takeBack(source, copies));
            pointBack(hosts(back), source.cluster, copies);
            if (flags.isOn("await-address")) {
                source.pause(AWAIT_BACK_MILLIS);
            }
            for (Claim copy : copies) {
                try (var target = new TenantAt(pool, copy.cluster(), name)) {
                    target.discard(target.persist(target::read));
                }
            }
            survey.silences()
                    .forEach(
                            silence ->
                                    console.error(
                                            "warning: a copy may remain, because " + silence));
            return TenantCommands.print(
                    call,
                    TenantResponse.newBuilder().setTenant(back).build(),
                    "The tenant %s stays in the cluster %s.\n".formatted(name, source.cluster));
        } catch (ExplainedFailure | Switch.GivenUp e) {
            console.error(
                    "cannot undo the move: %s\nClients may be blocked. Repeat the command."
                            .formatted(e.getMessage()));
            return Switch.BLOCKED;
        }
    }

    /** An address that has never moved needs no command that works. */
    private void pointBack(List<String> hosts, String source, List<Claim> copies) {
        try {
            addresses.follow(name, hosts, source);
        } catch (ToolFailure e) {
            if (copies.size() != 1) {
                throw e;
            }
            try (var target = new TenantAt(pool, copies.get(0).cluster(), name)) {
                if (!hosts.stream()
                        .allMatch(host -> target.knock(pool, host).equals(TenantAt.ELSEWHERE))) {
                    throw e;
                }
                console.error(
                        "warning: the address cannot be set back, but from here it does not lead to "
                                + target.cluster);
            }
        }
    }

    /** The epoch of the source is read before the copies are cancelled (ADR 0060). */
    private TenantInfo takeBack(TenantAt source, List<Claim> copies) {
        try (Site inside = Members.site(source.inside)) {
            StandbyStatusResponse status = inside.status();
            TenantInfo seen = source.read();
            List<Long> cancelled = copies.stream().map(this::cancel).toList();
            if (status.getState().getYielded()) {
                if (!cancelled.contains(status.getState().getPrimaryClusterId())
                        && !(seen.getPlace() == TenantPlace.LEAVING && flags.isOn("target-gone"))) {
                    throw new Switch.GivenUp(
                            "%s may have taken over, but does not respond or has no copy. If it never serves the tenant again, add --target-gone"
                                    .formatted(status.getState().getPrimary()));
                }
                inside.changeMode(Site.change(Action.RESUME, status));
            }
            return source.place(seen, TenantPlace.HERE, seen.getGeneration() + 2, "");
        }
    }

    /** Returns the ID by which the source knows the copy. */
    private long cancel(Claim copy) {
        try (Site target = Members.site(pool.options(copy.cluster()).inTenant(name))) {
            StandbyStatusResponse status = target.status();
            if (status.getState().hasPromotion()) {
                throw new Switch.GivenUp(
                        "%s has taken over. Finish the move with --to %s"
                                .formatted(copy.cluster(), copy.cluster()));
            }
            if (status.getState().getMode() != Mode.PRIMARY) {
                target.changeMode(Site.change(Action.CANCEL, status));
            }
            return status.getClusterId();
        }
    }
}
