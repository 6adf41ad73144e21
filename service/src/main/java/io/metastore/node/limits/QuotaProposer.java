package io.metastore.node.limits;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.apply.AllowanceCheck;
import io.metastore.apply.RequestCosts;
import io.metastore.command.Allowance;
import io.metastore.command.Command;
import io.metastore.command.TenantRecord;
import io.metastore.log.LimitWarning;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.Failures;
import io.metastore.node.state.Stores;
import io.metastore.sharing.Budget;
import io.metastore.tenant.TenantRules;
import io.metastore.tracing.RequestTrace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Attaches the remaining quota to a write as its {@link Allowance}, so that all members accept or
 * reject it alike. A write that they reject is admitted and proposed again, because this member may
 * have been behind. The package description has an example. Any thread.
 *
 * <p>In "default", only writes that keep values need an allowance. The size of the others is known,
 * and the memory for messages bounds how far they can exceed the quota together. As all commands
 * pass here, it also asks {@link UserLimits} and {@link ResidentMemory}.
 */
final class QuotaProposer implements Proposer {
    /** A further attempt fails only if other writes have taken the room first. */
    private static final int ATTEMPTS_MAX = 32;

    private final Proposer log;
    private final Stores stores;
    private final Admission admission;
    private final UserLimits users;
    private final MemberLimits member;

    QuotaProposer(
            Proposer log,
            Stores stores,
            Admission admission,
            UserLimits users,
            MemberLimits member) {
        this.log = log;
        this.stores = stores;
        this.admission = admission;
        this.users = users;
        this.member = member;
    }

    @Override
    public CompletionStage<Message> submit(
            Command command,
            AnswerRoom room,
            String client,
            Executor executor,
            RequestTrace trace) {
        if (!users.fitsInMemory(command, member.resident)) {
            LimitWarning.USERS.reached();
            return CompletableFuture.failedFuture(EtcdError.USERS_TOO_LARGE.exception());
        }
        if (command.hasLeaseGrant() && !member.resident.admitLease(stores.leases().count())) {
            LimitWarning.LEASE_MEMORY.reached();
            return CompletableFuture.failedFuture(EtcdError.TOO_MANY_REQUESTS.exception());
        }
        if (!needsAllowance(command)) {
            return log.submit(command, room, client, executor, trace);
        }
        return attempt(
                () -> log.submit(withAllowance(command), room, client, executor, trace),
                costBytes -> admitAgain(command, costBytes, executor),
                1);
    }

    private CompletionStage<Message> attempt(
            Supplier<CompletionStage<Message>> proposal,
            LongFunction<CompletionStage<Void>> admit,
            int number) {
        return proposal.get()
                .exceptionallyCompose(
                        failure -> {
                            if (!(Failures.cause(failure)
                                    instanceof AllowanceCheck.Exceeded exceeded)) {
                                return CompletableFuture.failedFuture(failure);
                            }
                            if (number == ATTEMPTS_MAX) {
                                throw EtcdError.NO_SPACE.exception();
                            }
                            return admit.apply(exceeded.costBytes())
                                    .thenCompose(fits -> attempt(proposal, admit, number + 1));
                        });
    }

    /** Values that a write keeps must also fit into the room of the cluster. */
    private CompletionStage<Void> admitAgain(Command command, long costBytes, Executor executor) {
        long inCluster = RequestCosts.keptValues(command) > 0 ? costBytes : 0;
        return admission
                .admit(costBytes, executor)
                .thenCompose(fits -> member.quota().admit(inCluster, executor));
    }

    private boolean needsAllowance(Command command) {
        return endsLeases(command)
                || RequestCosts.keptValues(command) > 0
                || (stores.record() != null && RequestCosts.mayAdd(command));
    }

    private static boolean endsLeases(Command command) {
        return command.hasLeaseRevoke() || command.hasLeaseExpiry();
    }

    private Command withAllowance(Command command) {
        return command.toBuilder().setAllowance(allowance(command)).build();
    }

    /**
     * Each total is read before its size, so a write in between counts twice rather than not at
     * all.
     */
    private Allowance.Builder allowance(Command command) {
        var allowance = Allowance.newBuilder();
        long writeBytesMax = member.writeBytesMax();
        if (endsLeases(command)) {
            return allowance.setRevokedBytesMax(Budget.SHARES * writeBytesMax);
        }
        if (RequestCosts.keptValues(command) > 0) {
            long kept = AllowanceCheck.keptBytes(stores.storage().engine());
            allowance
                    .setKeptBytesMax(writeBytesMax)
                    .setAllKeptBytesMax(kept + member.quota().roomBytes());
        }
        TenantRecord tenant = stores.record();
        if (tenant != null) {
            long written = AllowanceCheck.writtenBytes(stores.engine());
            long size = stores.engine().sizeBytes();
            allowance
                    .setWrittenBytesMax(Math.max(1, written + TenantRules.quota(tenant) - size))
                    .setComparedBytesMax(Math.max(writeBytesMax, 2 * size));
        }
        return allowance;
    }

    @Override
    public void failed(Command own, Throwable failure) {
        log.failed(own, failure);
    }

    @Override
    public boolean isLeaderExpected() {
        return log.isLeaderExpected();
    }
}
