package io.metastore.node.limits;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.apply.StateStores;
import io.metastore.auth.AuthState;
import io.metastore.command.Command;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.node.auth.Authentication;
import io.metastore.node.replication.Proposals;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.Failures;
import io.metastore.tenant.TenantRules;
import io.metastore.tracing.RequestTrace;
import io.metastore.turns.Budget;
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
public final class TenantProposer implements Proposer {

    /** Each change of users and roles takes the apply thread time for all of them. */
    private static final int USERS_MAX = 10_000;

    private static final int USER_BYTES_MAX = 256 << 10;

    private static final int ALARMS_MAX = 32;

    private final Proposals proposals;
    private final Supplier<TenantRecord> tenant;
    private final StateStores stores;
    private final Engine engine;
    private final WriteTime time;
    private final TenantCounts counts;
    private final int ownHashCost;
    private final String turn;
    private final String turnOfLeases;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong waitingBytes = new AtomicLong();

    /**
     * @param ownHashCost that of the hashes which this member makes
     */
    public TenantProposer(
            Proposals proposals,
            Supplier<TenantRecord> tenant,
            StateStores stores,
            Engine engine,
            WriteTime time,
            int ownHashCost) {
        this.time = time;
        this.ownHashCost = ownHashCost;
        this.proposals = proposals;
        this.tenant = tenant;
        this.stores = stores;
        this.engine = engine;
        this.counts = time.counts;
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
        return CoveredKeys.of(command).expectedNanos(engine);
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
        AuthState users = stores.auth().state();
        return switch (command.getRequestCase()) {
            case ALARM ->
                    command.getAlarm().getAction() == AlarmAction.ACTIVATE
                                    && stores.alarms().raised().size() >= ALARMS_MAX
                            ? EtcdError.TENANT_SHARE
                            : null;
            // Its root would lock all its clients out.
            case AUTH_DISABLE ->
                    TenantRules.isLocked(tenant.get(), false) && !command.getAuthor().getMember()
                            ? EtcdError.TENANT_LOCKED
                            : null;
            case AUTH_USER_ADD, AUTH_ROLE_ADD ->
                    users.size() >= USERS_MAX ? EtcdError.TENANT_USERS : ofGrowth(command, null);
            case AUTH_USER_GRANT_ROLE ->
                    ofGrowth(command, users.user(command.getAuthUserGrantRole().getUser()));
            case AUTH_ROLE_GRANT_PERMISSION ->
                    ofGrowth(command, users.role(command.getAuthRoleGrantPermission().getName()));
            case AUTH_USER_CHANGE_PASSWORD ->
                    Authentication.isTooCostly(
                                            command.getAuthUserChangePassword().getHashedPassword(),
                                            ownHashCost)
                                    || command.getSerializedSize() > USER_BYTES_MAX
                            ? EtcdError.TENANT_USERS
                            : null;
            // Its user only has to sign in again at another member.
            case AUTH_TOKEN_USE -> ofGrowth(command, null);
            default -> null;
        };
    }

    /** Unlike in etcd, users and roles count for the quota. */
    private @Nullable EtcdError ofGrowth(Command command, @Nullable Message row) {
        if (command.getSerializedSize() + (row == null ? 0 : row.getSerializedSize())
                > USER_BYTES_MAX) {
            return EtcdError.TENANT_USERS;
        }
        return engine.sizeBytes() > tenant.get().getLimits().getQuotaBytes()
                ? EtcdError.NO_SPACE
                : null;
    }

    @Override
    public void failed(Command own, Throwable failure) {
        proposals.failed(own.toBuilder().setTenant(tenant.get().getNumber()).build(), failure);
    }

    @Override
    public boolean isLeaderKnown() {
        return proposals.isLeaderKnown();
    }
}
