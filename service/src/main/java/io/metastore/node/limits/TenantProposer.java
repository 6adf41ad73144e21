package io.metastore.node.limits;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.command.Command;
import io.metastore.command.TenantRecord;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.node.replication.Proposals;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.Failures;
import io.metastore.node.state.Stores;
import io.metastore.sharing.Budget;
import io.metastore.tracing.RequestTrace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Marks the commands of one tenant with its number. In the queue for the log, the tenant takes
 * turns like one client, and has a quarter of the room. Any thread.
 */
final class TenantProposer implements Proposer {

    private static final int ALARMS_MAX = 32;

    private final Proposals proposals;
    private final Supplier<TenantRecord> tenant;
    private final Stores stores;
    private final WriteTimeLimiter time;
    private final UserLimits users;
    private final TenantCounts counts;
    private final String turn;
    private final String turnOfLeases;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong waitingBytes = new AtomicLong();

    TenantProposer(
            Proposals proposals,
            Supplier<TenantRecord> tenant,
            Stores stores,
            WriteTimeLimiter time,
            UserLimits users,
            TenantCounts counts) {
        this.proposals = proposals;
        this.tenant = tenant;
        this.stores = stores;
        this.time = time;
        this.users = users;
        this.counts = counts;
        turn = "tenant " + tenant.get().getNumber();
        turnOfLeases = turn + " leases";
    }

    @Override
    public CompletionStage<Message> submit(
            Command command,
            AnswerRoom room,
            String client,
            Executor executor,
            RequestTrace trace) {
        Command own = command.toBuilder().setTenant(tenant.get().getNumber()).build();
        if (command.hasLeaseKeepAlive() || command.hasLeaseExpiry()) {
            return proposals.submit(own, room, turnOfLeases, executor, trace);
        }
        Supplier<CompletionStage<Message>> queued = () -> queue(own, room, executor, trace);
        // A copy has a rate of its own, and a move must not wait for the tenant's clients.
        if (command.hasImportPart() || command.hasModeChange()) {
            return queued.get();
        }
        return Failures.inStage(() -> time.run(expectedNanos(command), executor, trace, queued));
    }

    private long expectedNanos(Command command) {
        return CoveredKeys.of(command).expectedNanos(stores.engine());
    }

    private CompletionStage<Message> queue(
            Command own, AnswerRoom room, Executor executor, RequestTrace trace) {
        EtcdError refusal = refusal(own);
        if (refusal != null) {
            counts.refused();
            return CompletableFuture.failedFuture(refusal.exception());
        }
        int bytes = own.getSerializedSize();
        waiting.incrementAndGet();
        waitingBytes.addAndGet(bytes);
        return proposals
                .submit(own, room, turn, executor, trace)
                .whenComplete(
                        (response, failure) -> {
                            waiting.decrementAndGet();
                            waitingBytes.addAndGet(-bytes);
                        });
    }

    private @Nullable EtcdError refusal(Command command) {
        if (waiting.get() >= Math.max(1, proposals.waitingMax() / Budget.SHARES)
                || waitingBytes.get() > proposals.waitingBytesMax() / Budget.SHARES) {
            return EtcdError.TENANT_SHARE;
        }
        boolean raisesAlarm =
                command.hasAlarm() && command.getAlarm().getAction() == AlarmAction.ACTIVATE;
        if (raisesAlarm && stores.alarms().raised().size() >= ALARMS_MAX) {
            return EtcdError.TENANT_SHARE;
        }
        return users.refusal(command, tenant.get());
    }

    @Override
    public void failed(Command own, Throwable failure) {
        proposals.failed(own.toBuilder().setTenant(tenant.get().getNumber()).build(), failure);
    }

    @Override
    public boolean isLeaderExpected() {
        return proposals.isLeaderExpected();
    }
}
