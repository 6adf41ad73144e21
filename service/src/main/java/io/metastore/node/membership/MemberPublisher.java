package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.command.ClusterBootstrap;
import io.metastore.command.Command;
import io.metastore.command.MemberPublication;
import io.metastore.command.MemberSurvival;
import io.metastore.jdk.Background;
import io.metastore.member.Identity;
import io.metastore.member.MemberStore;
import io.metastore.node.replication.Proposals;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Publishes this member in the member list, once per start: its name and client URLs. If the list
 * is empty, it first records the members that the cluster starts with, unless this member joined
 * later.
 */
public final class MemberPublisher {
    private final Identity identity;
    private final MemberStore members;
    private final Proposals proposals;
    private final Executor timer;
    private final boolean forceNewCluster;
    private final CompletableFuture<Void> published = new CompletableFuture<>();

    /**
     * @param forceNewCluster whether to remove all other members first ({@code
     *     --force-new-cluster})
     */
    public MemberPublisher(
            Identity identity,
            MemberStore members,
            Proposals proposals,
            Executor timer,
            boolean forceNewCluster) {
        this.identity = identity;
        this.forceNewCluster = forceNewCluster;
        this.members = members;
        this.proposals = proposals;
        this.timer = timer;
    }

    /** Completes when the cluster knows where this member serves its clients. */
    public CompletionStage<Void> published() {
        return published;
    }

    /**
     * Begins to publish, and repeats it until it succeeds or the node stops.
     *
     * @param lastStep runs when the log is applied, and must succeed before the member serves
     */
    public void publish(Supplier<CompletionStage<?>> lastStep) {
        ClusterBootstrap bootstrap =
                ClusterBootstrap.newBuilder()
                        .setClusterId(identity.clusterId())
                        .addAllMembers(identity.bootstrapMembers())
                        .build();
        MemberPublication publication =
                MemberPublication.newBuilder()
                        .setId(identity.memberId())
                        .setName(identity.name())
                        .addAllClientUrls(identity.clientUrls())
                        .build();
        CompletionStage<?> bootstrapped =
                members.members().isEmpty() && !identity.joined()
                        ? propose(Command.newBuilder().setClusterBootstrap(bootstrap))
                        : CompletableFuture.completedFuture(null);
        bootstrapped
                .thenCompose(
                        done ->
                                forceNewCluster
                                        ? survive()
                                        : CompletableFuture.completedFuture(null))
                .thenCompose(
                        done -> propose(Command.newBuilder().setMemberPublication(publication)))
                .thenCompose(done -> lastStep.get())
                .whenComplete(
                        (done, failure) -> {
                            if (failure == null) {
                                published.complete(null);
                            } else if (!proposals.isStopped()) {
                                timer.execute(() -> publish(lastStep));
                            }
                        })
                .whenComplete(Background::reportError);
    }

    private CompletionStage<?> survive() {
        Member self =
                identity.bootstrapMembers().stream()
                        .filter(member -> member.getID() == identity.memberId())
                        .findFirst()
                        .orElseThrow();
        return propose(
                Command.newBuilder()
                        .setMemberSurvival(MemberSurvival.newBuilder().setMember(self)));
    }

    private CompletionStage<?> propose(Command.Builder command) {
        return proposals.submitOwn(command, timer);
    }
}
