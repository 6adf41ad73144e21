package io.metastore.node.membership;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberAddResponse;
import io.metastore.api.etcdserverpb.MemberRemoveResponse;
import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.api.etcdserverpb.MemberUpdateResponse;
import io.metastore.command.Command;
import io.metastore.command.MemberAddition;
import io.metastore.command.MemberRemoval;
import io.metastore.command.MemberUpdate;
import io.metastore.member.PeerUrls;
import io.metastore.node.replication.Proposals;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Checks and proposes changes of the member list. {@link Reconfiguration} makes the Raft
 * configuration follow. Any thread; a malformed change throws at once.
 */
final class MemberListChanges {
    private final MemberChecks checks;
    private final Proposals proposals;
    private final ConfigurationWaiter configuration;
    private final LongSupplier unixSeconds;

    /**
     * @param unixSeconds the clock that ids of new members are derived from
     */
    MemberListChanges(
            MemberChecks checks,
            Proposals proposals,
            ConfigurationWaiter configuration,
            LongSupplier unixSeconds) {
        this.checks = checks;
        this.proposals = proposals;
        this.configuration = configuration;
        this.unixSeconds = unixSeconds;
    }

    /** Completes on the executor when the new member is in the list. */
    CompletionStage<MemberAddResponse> add(MemberAddRequest request, Executor executor) {
        MemberAddition addition =
                MemberAddition.newBuilder()
                        .addAllPeerUrls(PeerUrls.checked(request.getPeerURLsList()))
                        .setIsLearner(request.getIsLearner())
                        .setUnixSeconds(unixSeconds.getAsLong())
                        .setLearnersMax(checks.learnersMax())
                        .build();
        checks.reach(addition.getPeerUrlsList());
        checks.scheme(0, addition.getPeerUrlsList());
        return propose(
                present -> checks.addition(request.getIsLearner(), present),
                Command.newBuilder().setMemberAddition(addition),
                MemberAddResponse.class,
                executor);
    }

    /** Completes, on any thread, when the member has left the Raft configuration. */
    CompletionStage<MemberRemoveResponse> remove(long id, Executor executor) {
        MemberRemoval removal = MemberRemoval.newBuilder().setId(id).build();
        return propose(
                        present -> checks.removal(id, present),
                        Command.newBuilder().setMemberRemoval(removal),
                        MemberRemoveResponse.class,
                        executor)
                .thenCompose(
                        response -> configuration.untilGone(id).thenApply(reached -> response));
    }

    /** Completes on the executor when the list holds the member's new peer URLs. */
    CompletionStage<MemberUpdateResponse> update(MemberUpdateRequest request, Executor executor) {
        MemberUpdate update =
                MemberUpdate.newBuilder()
                        .setId(request.getID())
                        .addAllPeerUrls(PeerUrls.checked(request.getPeerURLsList()))
                        .build();
        checks.scheme(update.getId(), update.getPeerUrlsList());
        return propose(
                present -> checks.move(update.getId(), update.getPeerUrlsList(), present),
                Command.newBuilder().setMemberUpdate(update),
                MemberUpdateResponse.class,
                executor);
    }

    private <T extends Message> CompletionStage<T> propose(
            Consumer<RollCall> check, Command.Builder command, Class<T> type, Executor executor) {
        return checks.rollCall()
                .thenAcceptAsync(check, executor)
                .thenCompose(allowed -> proposals.submit(command.build(), executor))
                .thenApply(type::cast);
    }
}
