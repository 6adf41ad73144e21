package io.metastore.node.maintenance;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdVersion;
import io.metastore.api.OwnErrors;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AlarmResponse;
import io.metastore.api.etcdserverpb.DowngradeInfo;
import io.metastore.api.etcdserverpb.DowngradeRequest;
import io.metastore.api.etcdserverpb.DowngradeResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.auth.PermissionCheck;
import io.metastore.node.access.Caller;
import io.metastore.node.admission.Alarms;
import io.metastore.node.admission.SpaceGuards;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.replication.Headers;
import io.metastore.node.replication.Leadership;
import io.metastore.raft.Consensus;
import io.metastore.raft.ConsensusStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports the status of this member, and raises and clears alarms. Any thread. */
public final class MaintenanceService {
    private final SpaceGuards space;
    private final Consensus consensus;
    private final Leadership leadership;
    private final ClusterView cluster;
    private final MemberHealth health;
    private final Headers headers;

    /** Null in the tenant "default". */
    private @Nullable Alarms clusterAlarms;

    public MaintenanceService(
            SpaceGuards space,
            Consensus consensus,
            Leadership leadership,
            ClusterView cluster,
            MemberHealth health,
            Headers headers) {
        this.health = health;
        this.space = space;
        this.consensus = consensus;
        this.leadership = leadership;
        this.cluster = cluster;
        this.headers = headers;
    }

    /** The same for another tenant, which has its own size, quota and alarms. */
    public MaintenanceService ofTenant(SpaceGuards itsSpace, Headers itsHeaders) {
        var service =
                new MaintenanceService(
                        itsSpace, consensus, leadership, cluster, health, itsHeaders);
        service.clusterAlarms = space.alarms();
        return service;
    }

    /** The status for a client; any user may ask for it. */
    public CompletionStage<StatusResponse> status(StatusRequest request, Caller caller) {
        return caller.telling(request, this::status);
    }

    public StatusResponse status() {
        ConsensusStatus raft = consensus.status();
        StatusResponse.Builder response =
                StatusResponse.newBuilder()
                        .setHeader(headers.current())
                        .setVersion(EtcdVersion.RELEASE)
                        .setStorageVersion(EtcdVersion.CLUSTER)
                        .setDbSize(space.stateBytes())
                        .setDbSizeInUse(space.stateBytesInUse())
                        .setDbSizeQuota(space.quotaBytes())
                        .setLeader(leadership.leader().memberId())
                        .setRaftIndex(headers.index(raft.committedIndex()))
                        .setRaftAppliedIndex(headers.index(raft.appliedIndex()))
                        .setRaftTerm(headers.term(raft.term()))
                        .setIsLearner(cluster.isLearner())
                        .setDowngradeInfo(DowngradeInfo.getDefaultInstance());
        if (!leadership.isKnown()) {
            response.addErrors(EtcdError.NO_LEADER.message());
        }
        alarms().forEach(alarm -> response.addErrors(text(alarm)));
        if (clusterAlarms == null) {
            health.troubles().forEach(trouble -> response.addErrors(OwnErrors.NOT_READY + trouble));
        } else {
            clusterAlarms
                    .raised()
                    .forEach(alarm -> response.addErrors(text(alarm) + " (of the whole cluster)"));
            if (!health.troubles().isEmpty()) {
                response.addErrors(OwnErrors.NOT_READY + "use another member");
            }
        }
        return response.build();
    }

    private static String text(AlarmMember alarm) {
        String kind = "alarm:" + alarm.getAlarm();
        return alarm.getMemberID() == 0
                ? kind
                : "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " " + kind;
    }

    /**
     * Raises, clears or lists alarms, through the log. The stage completes on the executor with the
     * response or an {@code EtcdException}.
     */
    public CompletionStage<AlarmResponse> alarm(AlarmRequest request, Caller caller) {
        Supplier<CompletionStage<AlarmResponse>> submission =
                () -> space.alarms().submit(request, caller.executor());
        return request.getAction() == AlarmAction.GET
                ? caller.permitted(request, PermissionCheck::signedIn, submission)
                : caller.asRoot(request, submission);
    }

    /** Refuses a downgrade, because there is no version to go back to. */
    public CompletionStage<DowngradeResponse> downgrade(DowngradeRequest request, Caller caller) {
        return caller.administering(
                request,
                () ->
                        CompletableFuture.completedFuture(
                                Downgrades.answer(request).setHeader(headers.current()).build()));
    }

    /** The raised alarms, as this member has applied them. */
    public List<AlarmMember> alarms() {
        return space.alarms().raised();
    }
}
