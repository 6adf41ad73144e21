package io.metastore.node.lock;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.v3electionpb.CampaignRequest;
import io.metastore.api.v3electionpb.CampaignResponse;
import io.metastore.api.v3electionpb.LeaderKey;
import io.metastore.api.v3electionpb.LeaderRequest;
import io.metastore.api.v3electionpb.LeaderResponse;
import io.metastore.api.v3electionpb.ProclaimRequest;
import io.metastore.api.v3electionpb.ProclaimResponse;
import io.metastore.api.v3electionpb.ResignRequest;
import io.metastore.api.v3electionpb.ResignResponse;
import io.metastore.node.access.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Elections among clients. The value of the leader's key is its proposal. Stages complete on the
 * executor of the caller, with the response or an {@code EtcdException}.
 */
public final class ElectionService {
    private final LockEnvironment environment;

    public ElectionService(LockEnvironment environment) {
        this.environment = environment;
    }

    /**
     * Waits until the lease of the request leads. The rules for leases and for giving up are those
     * of {@link LockService#lock}.
     */
    public CompletableFuture<CampaignResponse> campaign(CampaignRequest request, Caller caller) {
        var wish =
                new Waiter.Wish(
                        request.getName(),
                        request.getLease(),
                        request.getValue(),
                        EtcdError.ELECTION_NOT_LEADER);
        return new Waiter<>(environment, caller, wish, (place, header) -> elected(request, place))
                .start();
    }

    private static CampaignResponse elected(CampaignRequest request, Place place) {
        LeaderKey.Builder leader =
                LeaderKey.newBuilder()
                        .setName(request.getName())
                        .setKey(place.key())
                        .setRev(place.createRevision())
                        .setLease(place.lease());
        return CampaignResponse.newBuilder().setHeader(place.header()).setLeader(leader).build();
    }

    /** Changes the proposal of a leader. */
    public CompletionStage<ProclaimResponse> proclaim(ProclaimRequest request, Caller caller) {
        if (!request.hasLeader()) {
            return leaderMissing();
        }
        LeaderKey leader = request.getLeader();
        return environment
                .leaseOrNew(leader.getLease(), caller)
                .thenCompose(lease -> change(leader, lease, request.getValue(), caller))
                .thenApply(
                        response -> {
                            if (!response.getSucceeded()) {
                                throw EtcdError.ELECTION_NOT_LEADER.exception();
                            }
                            return ProclaimResponse.newBuilder()
                                    .setHeader(response.getHeader())
                                    .build();
                        });
    }

    private CompletionStage<TxnResponse> change(
            LeaderKey leader, long lease, ByteString value, Caller caller) {
        TxnRequest change = QueueRequests.change(leader.getKey(), leader.getRev(), lease, value);
        return environment.kv().txn(change, caller);
    }

    /** Returns the leader and its proposal. */
    public CompletionStage<LeaderResponse> leader(LeaderRequest request, Caller caller) {
        return environment
                .kv()
                .range(QueueRequests.oldest(request.getName()), caller)
                .thenApply(
                        response -> {
                            if (response.getKvsCount() == 0) {
                                throw EtcdError.ELECTION_NO_LEADER.exception();
                            }
                            return LeaderResponse.newBuilder()
                                    .setHeader(response.getHeader())
                                    .setKv(response.getKvs(0))
                                    .build();
                        });
    }

    /** Reports the leader, and each later one, until the observation is closed. */
    public LeaderObservation observe(LeaderRequest request, Caller caller, LeaderSink sink) {
        var observation = new LeaderObservation(environment, caller, request.getName(), sink);
        observation.start();
        return observation;
    }

    /** Deletes the key of a leader, so that the next one in the queue leads. */
    public CompletionStage<ResignResponse> resign(ResignRequest request, Caller caller) {
        if (!request.hasLeader()) {
            return leaderMissing();
        }
        LeaderKey leader = request.getLeader();
        return environment
                .kv()
                .txn(QueueRequests.leave(leader.getKey(), leader.getRev()), caller)
                .thenApply(
                        response ->
                                ResignResponse.newBuilder()
                                        .setHeader(response.getHeader())
                                        .build());
    }

    private static <T> CompletionStage<T> leaderMissing() {
        return CompletableFuture.failedFuture(EtcdError.ELECTION_LEADER_MISSING.exception());
    }
}
