package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberAddResponse;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberListResponse;
import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberPromoteResponse;
import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MemberRemoveResponse;
import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.api.etcdserverpb.MemberUpdateResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.auth.PermissionCheck;
import io.metastore.node.access.Caller;
import io.metastore.node.replication.Headers;
import io.metastore.node.replication.LinearizableReads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists and changes the members of the cluster. A change that gives or takes a vote is answered
 * when the Raft configuration has followed it, so that the client knows whose vote counts. Any
 * thread.
 */
public final class ClusterService {
    private final ClusterView cluster;
    private final LinearizableReads reads;
    private final Headers headers;
    private final MemberListChanges changes;
    private final LearnerPromotion promotion;

    /** The host names of its tenant, for {@link TenantUrls}; null in "default". */
    private final @Nullable Supplier<List<String>> hosts;

    ClusterService(
            ClusterView cluster,
            LinearizableReads reads,
            Headers headers,
            MemberListChanges changes,
            LearnerPromotion promotion,
            @Nullable Supplier<List<String>> hosts) {
        this.hosts = hosts;
        this.cluster = cluster;
        this.reads = reads;
        this.headers = headers;
        this.changes = changes;
        this.promotion = promotion;
    }

    /** The administrator stays a client of the members' own names. */
    private List<Member> members(Caller caller) {
        List<Member> members = cluster.members();
        if (hosts == null || caller.hasEntered()) {
            return members;
        }
        return TenantUrls.shown(members, hosts.get(), caller.origin().authority());
    }

    /** The members, ascending by id. */
    public CompletionStage<MemberListResponse> memberList(
            MemberListRequest request, Caller caller) {
        CompletionStage<Void> point =
                request.getLinearizable()
                        ? reads.linearizable(caller.executor(), caller.trace())
                        : CompletableFuture.completedFuture(null);
        return caller.permitted(
                request, PermissionCheck::signedIn, () -> point.thenApply(unused -> list(caller)));
    }

    private MemberListResponse list(Caller caller) {
        return MemberListResponse.newBuilder()
                .setHeader(headers.apply(0))
                .addAllMembers(members(caller))
                .build();
    }

    /** The members as far as this one knows, as a part of its status. A learner tells them too. */
    public CompletionStage<List<Member>> knownMembers(Caller caller) {
        return caller.telling(StatusRequest.getDefaultInstance(), () -> members(caller));
    }

    /** Adds a member, which is to be started afterwards. It votes when it has caught up. */
    public CompletionStage<MemberAddResponse> memberAdd(MemberAddRequest request, Caller caller) {
        return caller.asRoot(request, () -> changes.add(request, caller.executor()))
                .thenApply(response -> response.toBuilder().setHeader(headers.apply(0)).build());
    }

    public CompletionStage<MemberRemoveResponse> memberRemove(
            MemberRemoveRequest request, Caller caller) {
        return caller.asRoot(request, () -> changes.remove(request.getID(), caller.executor()))
                .thenApplyAsync(
                        response -> response.toBuilder().setHeader(headers.apply(0)).build(),
                        caller.executor());
    }

    /** Gives a member other peer URLs. It is to be restarted there afterwards. */
    public CompletionStage<MemberUpdateResponse> memberUpdate(
            MemberUpdateRequest request, Caller caller) {
        return caller.asRoot(request, () -> changes.update(request, caller.executor()))
                .thenApply(response -> response.toBuilder().setHeader(headers.apply(0)).build());
    }

    /** Makes a learner that has caught up a voter. */
    public CompletionStage<MemberPromoteResponse> memberPromote(
            MemberPromoteRequest request, Caller caller) {
        return caller.asRoot(request, () -> promotion.promote(request.getID(), caller.executor()))
                .thenApplyAsync(
                        response -> response.toBuilder().setHeader(headers.apply(0)).build(),
                        caller.executor());
    }
}
