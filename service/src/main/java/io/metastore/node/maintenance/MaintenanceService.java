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
import io.metastore.node.alarms.Alarms;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.limits.Quota;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.replication.Headers;
import io.metastore.node.replication.Leadership;
import io.metastore.node.state.Stores;
import io.metastore.raft.Consensus;
import io.metastore.raft.ConsensusStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Reports the status of this member, and raises and clears alarms. Any thread. */
public final class MaintenanceService {
    /** The parts of the member that its status describes. */
    public record Parts(
            Consensus consensus, Leadership leadership, ClusterView cluster, MemberHealth health) {}

    private final Parts member;
    private final Stores stores;
    private final Quota quota;
    private final Alarms alarms;
    private final Headers headers;

    public MaintenanceService(
            Parts member, Stores stores, Quota quota, Alarms alarms, Headers headers) {
        this.member = member;
        this.stores = stores;
        this.quota = quota;
        this.alarms = alarms;
        this.headers = headers;
    }

    /** The status for a client; any user may ask for it. */
    public CompletionStage<StatusResponse> status(StatusRequest request, Caller caller) {
        return caller.telling(request, this::status);
    }

    public StatusResponse status() {
        ConsensusStatus raft = member.consensus().status();
        StatusResponse.Builder response =
                StatusResponse.newBuilder()
                        .setHeader(headers.current())
                        .setVersion(EtcdVersion.RELEASE)
                        .setStorageVersion(EtcdVersion.CLUSTER)
                        .setDbSize(stores.engine().sizeBytes())
                        .setDbSizeInUse(stores.engine().sizeInUseBytes())
                        .setDbSizeQuota(quota.limitBytes())
                        .setLeader(member.leadership().leader().memberId())
                        .setRaftIndex(headers.index(raft.committedIndex()))
                        .setRaftAppliedIndex(headers.index(raft.appliedIndex()))
                        .setRaftTerm(headers.term(raft.term()))
                        .setIsLearner(member.cluster().isLearner())
                        .setDowngradeInfo(DowngradeInfo.getDefaultInstance());
        if (!member.leadership().isKnown()) {
            response.addErrors(EtcdError.NO_LEADER.message());
        }
        alarms().forEach(alarm -> response.addErrors(text(alarm)));
        if (stores.state().isDefault()) {
            member.health()
                    .troublesWithCauses()
                    .forEach(trouble -> response.addErrors(trouble.entry()));
        } else {
            stores.state()
                    .clusterAlarms()
                    .raised()
                    .forEach(alarm -> response.addErrors(text(alarm) + " (of the whole cluster)"));
            if (!member.health().troubles().isEmpty()) {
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
                () -> alarms.submit(request, caller.executor());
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
        return alarms.raised();
    }
}
