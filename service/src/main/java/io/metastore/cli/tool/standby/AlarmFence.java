package io.metastore.cli.tool.standby;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.feed.FeedBreak;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Blocks the writes of etcd with its alarm CORRUPT, which names the cluster ID of the target as its
 * member. etcd still answers reads, which would become stale, so it must also be stopped.
 */
final class AlarmFence implements Fence {
    private static final long POLL_MILLIS = 50;

    /**
     * How etcd is stopped.
     *
     * @param command for a shell; empty if a person does it
     * @param trusted whether a member that does not respond in time counts as stopped
     */
    record Stop(String command, Duration timeout, boolean trusted) {}

    private final Sites sites;
    private final long sourceId;
    private final long targetId;
    private final Stop stop;
    private final Console console;
    private final Set<Endpoint> members = new LinkedHashSet<>();

    /** Those that have responded before the switch. */
    private final Set<Endpoint> running = new HashSet<>();

    private @Nullable Process stopping;
    private boolean announced;
    private long waitedNanos;

    AlarmFence(Sites sites, long sourceId, long targetId, Stop stop, Console console) {
        this.sites = sites;
        this.sourceId = sourceId;
        this.targetId = targetId;
        this.stop = stop;
        this.console = console;
        members.addAll(sites.source().options().endpoints());
    }

    /** Also finds the members that must stop. */
    @Override
    public List<String> plan() {
        Site source = sites.source();
        List<Member> all =
                source.call(
                        channel ->
                                source.options()
                                        .limited(ClusterGrpc.newBlockingStub(channel))
                                        .memberList(MemberListRequest.getDefaultInstance())
                                        .getMembersList());
        Set<Long> reached = new HashSet<>();
        members.forEach(endpoint -> reach(endpoint, reached));
        for (Member member : all) {
            for (String url : member.getClientURLsList()) {
                if (!reached.contains(member.getID())
                        && url.startsWith("http")
                        && reach(Endpoint.parse(url), reached)) {
                    members.add(Endpoint.parse(url));
                }
            }
        }
        List<String> unseen =
                all.stream()
                        .filter(member -> !reached.contains(member.getID()))
                        .map(Member::getName)
                        .toList();
        return List.of(
                "The alarm CORRUPT is raised in etcd: it rejects writes, and its health checks fail.",
                "The last changes are copied.",
                (stop.command().isEmpty()
                                ? "You stop all members of etcd."
                                : "--stop-command stops all members of etcd.")
                        + (unseen.isEmpty()
                                ? ""
                                : " This command cannot see whether %s has stopped."
                                        .formatted(String.join(", ", unseen))));
    }

    private boolean reach(Endpoint endpoint, Set<Long> reached) {
        try {
            ResponseHeader header = ask(endpoint);
            return header.getClusterId() == sourceId
                    && reached.add(header.getMemberId())
                    && running.add(endpoint);
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    /** On a new connection, because a member that is stopping keeps its old ones for a while. */
    private ResponseHeader ask(Endpoint endpoint) {
        ConnectionOptions options = sites.source().options();
        try (Connection member = options.connect(endpoint)) {
            return options.limited(MaintenanceGrpc.newBlockingStub(member.channel()))
                    .status(StatusRequest.getDefaultInstance())
                    .getHeader();
        }
    }

    /** Whether no member answers as the source any more. */
    boolean isStopped() {
        return members.stream().allMatch(this::isStopped);
    }

    private boolean isStopped(Endpoint endpoint) {
        try {
            return ask(endpoint).getClusterId() != sourceId;
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            if (status.getCode() == Status.Code.DEADLINE_EXCEEDED
                    || status.getCause() instanceof ConnectTimeoutException) {
                return stop.trusted();
            }
            // A member that rejects the request or the certificate is running.
            return status.getCode() == Status.Code.UNAVAILABLE
                    && !(status.getCause() instanceof SSLException)
                    && !String.valueOf(status.getDescription()).startsWith("etcdserver: ");
        }
    }

    private AlarmRequest alarm(AlarmRequest.AlarmAction action) {
        return AlarmRequest.newBuilder()
                .setAction(action)
                .setAlarm(AlarmType.CORRUPT)
                .setMemberID(targetId)
                .build();
    }

    @Override
    public boolean isClosed() {
        return corrupt().contains(targetId);
    }

    private List<Long> corrupt() {
        return sites.source().alarms().stream()
                .filter(alarm -> alarm.getAlarm() == AlarmType.CORRUPT)
                .map(AlarmMember::getMemberID)
                .toList();
    }

    @Override
    public void close() {
        sites.source().alarm(alarm(AlarmRequest.AlarmAction.ACTIVATE));
        if (!corrupt().equals(List.of(targetId))) {
            throw new Switch.GivenUp(
                    "etcd has another alarm CORRUPT, perhaps from a switch to another standby");
        }
    }

    /** The alarm does not block changes of users, so the copy goes on while etcd responds. */
    @Override
    public StandbyStatusResponse awaitEnd(Epoch epoch, Runnable check)
            throws FeedBreak, IOException, InterruptedException {
        StandbyStatusResponse all = epoch.catchUp(check);
        sites.target().changeMode(Site.change(Action.SEAL, all).setRevision(all.getRevision()));
        announce();
        boolean copying = true;
        for (long start = System.nanoTime() - waitedNanos;
                !isStopped();
                Thread.sleep(POLL_MILLIS)) {
            waitedNanos = System.nanoTime() - start;
            if (waitedNanos > stop.timeout().toNanos()) {
                throw new Switch.GivenUp(
                        "etcd has not stopped within --stop-timeout. If it has, but does not refuse connections, add --source-stopped");
            }
            if (stopping != null && !stopping.isAlive() && stopping.exitValue() != 0) {
                throw new Switch.GivenUp(
                        "--stop-command has failed with exit code " + stopping.exitValue());
            }
            copying = copyAgain(epoch, copying);
        }
        StandbyStatusResponse last = epoch.flush();
        if (!last.getState().getSealed()) {
            throw new Switch.GivenUp("etcd has taken writes in spite of its alarm");
        }
        return last;
    }

    @Override
    public long waitedNanos() {
        return waitedNanos;
    }

    private void announce() throws IOException {
        if (!announced) {
            announced = true;
            console.print(
                    "Stop all members of etcd now. The standby has everything, and is promoted as soon as etcd is gone.\n");
            if (!stop.command().isEmpty()) {
                stopping = new ProcessBuilder("sh", "-c", stop.command()).inheritIO().start();
            }
        }
    }

    /** Returns whether the feed is still open. It ends when the first member stops. */
    private boolean copyAgain(Epoch epoch, boolean copying)
            throws FeedBreak, IOException, InterruptedException {
        // Without a majority, etcd changes nothing, and would keep each question for seconds.
        if (running.stream().anyMatch(this::isStopped)) {
            return false;
        }
        try {
            if (!isClosed()) {
                throw new Switch.GivenUp("the alarm of etcd has been disarmed");
            }
            if (!copying) {
                epoch.open(sites.source().connection().channel());
            }
            epoch.catchUp(() -> {});
            return true;
        } catch (ToolFailure stops) {
            return false;
        }
    }

    @Override
    public void open(Runnable cancel) {
        cancel.run();
        sites.source().alarm(alarm(AlarmRequest.AlarmAction.DEACTIVATE));
    }
}
