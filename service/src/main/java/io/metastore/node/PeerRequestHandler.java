package io.metastore.node;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.node.lineage.LineageSurvey;
import io.metastore.node.membership.MembershipController;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.remote.RemoteRequests;
import io.metastore.node.repair.AutoRepair;
import io.metastore.node.replication.LeaderLog;
import io.metastore.peer.PeerRequest;
import io.metastore.peer.ProgressResponse;
import io.metastore.peer.RequestOutcome;
import io.metastore.raft.PeerHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Answers everything that other processes send to the peer port, besides Raft itself: entries for
 * the leader's log, and the requests of {@link PeerRequestSender}. Transport threads; never blocks.
 */
final class PeerRequestHandler implements PeerHandler {
    private final Supplier<ProgressResponse> progress;
    private final LeaderLog log;
    private final MembershipController membership;
    private final Tenants tenants;
    private final LineageSurvey lineages;
    private final RemoteRequests remote;
    private final AutoRepair repair;

    /**
     * @param progress returns what this member says about itself
     */
    PeerRequestHandler(
            Supplier<ProgressResponse> progress,
            LeaderLog log,
            MembershipController membership,
            Tenants tenants,
            LineageSurvey lineages,
            RemoteRequests remote,
            AutoRepair repair) {
        this.progress = progress;
        this.log = log;
        this.membership = membership;
        this.tenants = tenants;
        this.lineages = lineages;
        this.remote = remote;
        this.repair = repair;
    }

    @Override
    public CompletionStage<byte[]> handleAsLeader(byte[] entry) {
        return log.appendForwarded(entry);
    }

    @Override
    public CompletionStage<byte[]> handleAsMember(byte[] request) {
        return answer(parse(request)).thenApply(Message::toByteArray);
    }

    /**
     * A process that is no member may only ask for the cluster, its lineage, or for its own repair.
     */
    @Override
    public CompletionStage<byte[]> handleStranger(byte[] bytes) {
        PeerRequest request = parse(bytes);
        boolean allowed = request.hasCluster() || request.hasStanding() || request.hasRepair();
        return (allowed ? answer(request) : unknown()).thenApply(Message::toByteArray);
    }

    private CompletionStage<? extends Message> answer(PeerRequest request) {

        return switch (request.getRequestCase()) {
            case PROGRESS -> CompletableFuture.completedStage(progress.get());
            case CLUSTER -> CompletableFuture.completedStage(membership.describeCluster());
            case TIMELINE -> CompletableFuture.completedStage(membership.timeline().own());
            case RAFT_MEMBERSHIP ->
                    membership.raftMembership(request.getRaftMembership().getMemberId());
            case PROMOTION_CHECK ->
                    membership.checkPromotion(request.getPromotionCheck().getMemberId());
            case HISTORY_HASH ->
                    inTenant(
                            request,
                            tenant ->
                                    tenant.maintenance().hashes().answer(request.getHistoryHash()));
            case DEFRAGMENTATION -> remote.defragment();
            case LEADERSHIP_TRANSFER ->
                    remote.moveLeader(request.getLeadershipTransfer().getTargetId());
            case LEADER_HOLD -> {
                membership.placement().hold(request.getLeaderHold().getTerm());
                yield CompletableFuture.completedStage(RequestOutcome.getDefaultInstance());
            }
            case STANDING -> lineages.answer(request.getStanding());
            case DEPARTURE ->
                    membership.depart().thenApply(left -> RequestOutcome.getDefaultInstance());
            case LEASE_CLOCK -> log.standingClock();
            case REPAIR -> repair.answer(request.getRepair());
            case TOP ->
                    inTenant(request, tenant -> tenant.member().top().measure(request.getTop()));
            case BACKUPS ->
                    inTenant(
                            request,
                            tenant ->
                                    CompletableFuture.completedStage(
                                            tenant.member().backupReports().own()));
            case TENANT_LOADS -> CompletableFuture.completedStage(tenants.loads());
            case REQUEST_NOT_SET -> unknown();
        };
    }

    private <T> CompletionStage<T> inTenant(
            PeerRequest request, Function<Tenant, CompletionStage<T>> work) {
        Tenant tenant = tenants.present().numbered(request.getTenant());
        return tenant == null
                ? CompletableFuture.failedStage(EtcdError.TENANT_GONE.exception())
                : work.apply(tenant);
    }

    private static CompletionStage<Message> unknown() {
        return CompletableFuture.failedStage(
                new UnsupportedOperationException("this version does not know the request"));
    }

    private static PeerRequest parse(byte[] bytes) {
        try {
            return PeerRequest.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("malformed peer request", e);
        }
    }
}
