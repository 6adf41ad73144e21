package io.metastore.node.membership;

import com.google.common.base.Throwables;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.metastore.api.admin.TopRequest;
import io.metastore.api.admin.TopResponse;
import io.metastore.peer.BackupsRequest;
import io.metastore.peer.BackupsResponse;
import io.metastore.peer.ClusterRequest;
import io.metastore.peer.ClusterResponse;
import io.metastore.peer.DefragmentationRequest;
import io.metastore.peer.DepartureRequest;
import io.metastore.peer.HistoryHashRequest;
import io.metastore.peer.HistoryHashResponse;
import io.metastore.peer.LeaderHoldRequest;
import io.metastore.peer.LeadershipTransferRequest;
import io.metastore.peer.LeaseClockRequest;
import io.metastore.peer.LeaseClockResponse;
import io.metastore.peer.PeerRequest;
import io.metastore.peer.ProgressRequest;
import io.metastore.peer.ProgressResponse;
import io.metastore.peer.PromotionCheckRequest;
import io.metastore.peer.PromotionCheckResponse;
import io.metastore.peer.RaftMembershipRequest;
import io.metastore.peer.RaftMembershipResponse;
import io.metastore.peer.RepairRequest;
import io.metastore.peer.RepairResponse;
import io.metastore.peer.RequestFailure;
import io.metastore.peer.RequestOutcome;
import io.metastore.peer.Standing;
import io.metastore.peer.TenantLoadsRequest;
import io.metastore.peer.TenantLoadsResponse;
import io.metastore.peer.TimelineRequest;
import io.metastore.peer.TimelineResponse;
import io.metastore.raft.Consensus;
import io.metastore.raft.Peer;
import java.util.concurrent.CompletionStage;

/**
 * Sends requests to single members over the peer port. A stage fails when the member does not
 * answer in time or does not know the request. Any thread.
 */
public final class PeerRequestSender {
    /** The leader goes on with a repair that takes longer, and tells the result later. */
    public static final int REPAIR_MILLIS_MAX = 5000;

    /** Time that a member has for a response that it need not compute. */
    static final long RESPONSE_MILLIS_MAX = 1000;

    private final Consensus consensus;

    private final int tenant;

    public PeerRequestSender(Consensus consensus) {
        this(consensus, 0);
    }

    /** Asks for the hashes, the traffic and the backups of the tenant with this number. */
    public PeerRequestSender(Consensus consensus, int tenant) {
        this.tenant = tenant;
        this.consensus = consensus;
    }

    public CompletionStage<ProgressResponse> progress(long memberId) {
        var request = PeerRequest.newBuilder().setProgress(ProgressRequest.getDefaultInstance());
        return send(memberId, request, ProgressResponse.parser(), RESPONSE_MILLIS_MAX);
    }

    /** Asks for the member list that a member has applied. */
    CompletionStage<ClusterResponse> cluster(long memberId) {
        var request = PeerRequest.newBuilder().setCluster(ClusterRequest.getDefaultInstance());
        return send(memberId, request, ClusterResponse.parser(), RESPONSE_MILLIS_MAX);
    }

    CompletionStage<TimelineResponse> timeline(long memberId) {
        var request = PeerRequest.newBuilder().setTimeline(TimelineRequest.getDefaultInstance());
        return send(memberId, request, TimelineResponse.parser(), RESPONSE_MILLIS_MAX);
    }

    /** Exchanges lineages with a member, also if that does not know this one any more. */
    public CompletionStage<Standing> standing(Peer member, Standing own, long timeoutMillis) {
        byte[] request = PeerRequest.newBuilder().setStanding(own).build().toByteArray();
        return consensus
                .callMember(member.id(), request, timeoutMillis)
                .exceptionallyCompose(
                        failure -> consensus.callAsStranger(member, request, timeoutMillis))
                .thenApply(bytes -> parse(Standing.parser(), bytes));
    }

    /** Asks what the agents of continuous backups have told a member. */
    public CompletionStage<BackupsResponse> backups(long memberId) {
        var request = PeerRequest.newBuilder().setBackups(BackupsRequest.getDefaultInstance());
        return send(memberId, request, BackupsResponse.parser(), RESPONSE_MILLIS_MAX);
    }

    public CompletionStage<TenantLoadsResponse> tenantLoads(long memberId) {
        var request =
                PeerRequest.newBuilder().setTenantLoads(TenantLoadsRequest.getDefaultInstance());
        return send(memberId, request, TenantLoadsResponse.parser(), RESPONSE_MILLIS_MAX);
    }

    /** Asks the leader which part a member has in the Raft configuration. */
    CompletionStage<RaftMembershipResponse> raftMembership(long leaderId, long memberId) {
        var member = RaftMembershipRequest.newBuilder().setMemberId(memberId);
        var request = PeerRequest.newBuilder().setRaftMembership(member);
        return send(leaderId, request, RaftMembershipResponse.parser(), RESPONSE_MILLIS_MAX);
    }

    /** Asks the leader whether a learner may vote; the leader has to ask the learner first. */
    CompletionStage<PromotionCheckResponse> promotionCheck(long leaderId, long learnerId) {
        var check = PromotionCheckRequest.newBuilder().setMemberId(learnerId);
        var request = PeerRequest.newBuilder().setPromotionCheck(check);
        return send(leaderId, request, PromotionCheckResponse.parser(), 2 * RESPONSE_MILLIS_MAX);
    }

    /**
     * Asks for a hash of the history.
     *
     * @param timeoutMillis time that the member has to compute it
     */
    public CompletionStage<HistoryHashResponse> historyHash(
            long memberId, HistoryHashRequest request, long timeoutMillis) {
        var peerRequest = PeerRequest.newBuilder().setHistoryHash(request);
        return send(memberId, peerRequest, HistoryHashResponse.parser(), timeoutMillis);
    }

    /**
     * Lets a member return its unused space to the system.
     *
     * @param timeoutMillis time that the member has for it
     */
    public CompletionStage<RequestOutcome> defragment(long memberId, long timeoutMillis) {
        var defragmentation = DefragmentationRequest.getDefaultInstance();
        var request = PeerRequest.newBuilder().setDefragmentation(defragmentation);
        return send(memberId, request, RequestOutcome.parser(), timeoutMillis);
    }

    /** Lets the leader hand over to another member. */
    public CompletionStage<RequestOutcome> transferLeadership(
            long leaderId, long targetId, long timeoutMillis) {
        var transfer = LeadershipTransferRequest.newBuilder().setTargetId(targetId);
        var request = PeerRequest.newBuilder().setLeadershipTransfer(transfer);
        return send(leaderId, request, RequestOutcome.parser(), timeoutMillis);
    }

    /** Tells a member that a client has made it the leader of a term. */
    CompletionStage<RequestOutcome> holdLeadership(long leaderId, long term) {
        var hold = LeaderHoldRequest.newBuilder().setTerm(term);
        var request = PeerRequest.newBuilder().setLeaderHold(hold);
        return send(leaderId, request, RequestOutcome.parser(), RESPONSE_MILLIS_MAX);
    }

    /** Lets a removed member send its clients away. */
    CompletionStage<RequestOutcome> departure(long memberId) {
        var request = PeerRequest.newBuilder().setDeparture(DepartureRequest.getDefaultInstance());
        return send(memberId, request, RequestOutcome.parser(), RESPONSE_MILLIS_MAX);
    }

    /** Asks the leader where its lease clock stands. */
    public CompletionStage<LeaseClockResponse> leaseClock(long leaderId) {
        var request =
                PeerRequest.newBuilder().setLeaseClock(LeaseClockRequest.getDefaultInstance());
        return send(leaderId, request, LeaseClockResponse.parser(), RESPONSE_MILLIS_MAX);
    }

    /** Asks the leader to replace this member. */
    public CompletionStage<RepairResponse> repair(long leaderId, RepairRequest request) {
        var peerRequest = PeerRequest.newBuilder().setRepair(request);
        return send(leaderId, peerRequest, RepairResponse.parser(), REPAIR_MILLIS_MAX);
    }

    /** Lets a member count its traffic for the interval of the request. */
    public CompletionStage<TopResponse> top(long memberId, TopRequest request, long timeoutMillis) {
        var peerRequest = PeerRequest.newBuilder().setTop(request);
        return send(memberId, peerRequest, TopResponse.parser(), timeoutMillis);
    }

    /**
     * Whether a member has got a request, and its handler has failed or its response is malformed.
     */
    public static boolean isUnusableAnswer(Throwable failure) {
        return Throwables.getCausalChain(failure).stream()
                .anyMatch(
                        cause ->
                                cause instanceof InvalidProtocolBufferException
                                        || (cause instanceof RequestFailure rejected
                                                && rejected.code()
                                                        == RequestFailure.HANDLER_FAILED));
    }

    private <T> CompletionStage<T> send(
            long memberId, PeerRequest.Builder request, Parser<T> response, long timeoutMillis) {
        return consensus
                .callMember(
                        memberId, request.setTenant(tenant).build().toByteArray(), timeoutMillis)
                .thenApply(bytes -> parse(response, bytes));
    }

    private static <T> T parse(Parser<T> response, byte[] bytes) {
        try {
            return response.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a member sent a malformed response", e);
        }
    }
}
