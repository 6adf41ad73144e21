package io.metastore.node.alarms;

import io.metastore.alarm.AlarmStore;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AlarmResponse;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.command.Command;
import io.metastore.jdk.Background;
import io.metastore.metrics.Meters;
import io.metastore.node.replication.Proposer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Raises and clears alarms. They go through the log, so that all members block the same requests
 * from the same entry on. Any thread.
 */
public final class Alarms {
    private final AlarmStore store;
    private final Proposer proposals;
    private final Executor timer;
    private final long self;

    /** Alarms that are being raised; at most one for each member and kind. */
    private final Map<AlarmMember, CompletableFuture<Void>> underWay = new ConcurrentHashMap<>();

    public Alarms(AlarmStore store, Proposer proposals, Executor timer, long self) {
        this.store = store;
        this.proposals = proposals;
        this.timer = timer;
        this.self = self;
    }

    /** An alarm has a meter from the first time that it is raised. */
    public void measure(Meters meters) {
        Set<AlarmMember> known = ConcurrentHashMap.newKeySet();
        onChange(
                raised ->
                        raised.stream()
                                .filter(known::add)
                                .forEach(alarm -> measure(meters, alarm)));
    }

    private void measure(Meters meters, AlarmMember alarm) {
        meters.flag(
                "etcd_debugging_server_alarms",
                "Whether an alarm is raised.",
                () -> store.isRaised(alarm),
                "server_id",
                Long.toHexString(alarm.getMemberID()),
                "alarm_type",
                alarm.getAlarm().name());
    }

    /** The raised alarms, as this member has applied them. */
    public List<AlarmMember> raised() {
        return store.raised();
    }

    /** Calls the listener with the raised alarms, now and after each change. It must not block. */
    public void onChange(Consumer<List<AlarmMember>> listener) {
        store.onChange(listener);
    }

    /** Carries out a request of a client. */
    public CompletionStage<AlarmResponse> submit(AlarmRequest request, Executor executor) {
        return proposals
                .submit(Command.newBuilder().setAlarm(request).build(), executor)
                .thenApply(AlarmResponse.class::cast);
    }

    /**
     * Lists the alarms with an entry of the log, which changes nothing. Completes on any thread.
     */
    public CompletionStage<?> listThroughLog() {
        var request = AlarmRequest.newBuilder().setAction(AlarmAction.GET);
        return proposals.submitOwn(Command.newBuilder().setAlarm(request), timer);
    }

    /** Clears an alarm. Completes on any thread. */
    public CompletionStage<AlarmResponse> clear(long memberId, AlarmType kind) {
        var request =
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setMemberID(memberId)
                        .setAlarm(kind);
        return proposals
                .submitOwn(Command.newBuilder().setAlarm(request), timer)
                .thenApply(AlarmResponse.class::cast);
    }

    /** Whether this member has raised NOSPACE. */
    public boolean isNoSpaceRaisedHere() {
        return store.isRaised(
                AlarmMember.newBuilder().setMemberID(self).setAlarm(AlarmType.NOSPACE).build());
    }

    /**
     * Raises NOSPACE in the name of this member; see {@link #raise}.
     *
     * @param spaceVersion the alarm is not raised if the {@link io.metastore.apply.SpaceVersion}
     *     has changed; 0 raises it in any case
     */
    public CompletionStage<Void> raiseNoSpace(long spaceVersion) {
        return raise(self, AlarmType.NOSPACE, spaceVersion);
    }

    /**
     * Raises an alarm, unless it is raised already or about to be. If that fails, for example
     * because there is no leader, the next call tries again; callers repeat it while the condition
     * lasts.
     *
     * @param memberId the member that causes the alarm; 0 if no single member does
     * @return completes, on any thread, when the alarm is raised or with the error that prevented
     *     it
     */
    public CompletionStage<Void> raise(long memberId, AlarmType kind) {
        return raise(memberId, kind, 0);
    }

    private CompletionStage<Void> raise(long memberId, AlarmType kind, long spaceVersion) {
        AlarmMember alarm = AlarmMember.newBuilder().setMemberID(memberId).setAlarm(kind).build();
        if (store.isRaised(alarm)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> raising = new CompletableFuture<>();
        CompletableFuture<Void> earlier = underWay.putIfAbsent(alarm, raising);
        if (earlier != null) {
            return earlier;
        }
        AlarmRequest request =
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.ACTIVATE)
                        .setMemberID(memberId)
                        .setAlarm(kind)
                        .build();
        proposals
                .submitOwn(
                        Command.newBuilder().setAlarm(request).setSpaceVersion(spaceVersion), timer)
                .whenComplete(
                        (done, failure) -> {
                            underWay.remove(alarm);
                            if (failure == null) {
                                raising.complete(null);
                            } else {
                                raising.completeExceptionally(failure);
                            }
                        })
                .whenComplete(Background::reportError);
        return raising;
    }
}
