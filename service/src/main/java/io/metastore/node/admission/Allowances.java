package io.metastore.node.admission;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.apply.RequestCosts;
import io.metastore.apply.Spending;
import io.metastore.auth.AuthState;
import io.metastore.command.Allowance;
import io.metastore.command.Command;
import io.metastore.command.TenantRecord;
import io.metastore.level.Level;
import io.metastore.log.LimitWarning;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.node.replication.Proposer;
import io.metastore.node.state.Stores;
import io.metastore.tenant.TenantRules;
import io.metastore.tracing.RequestTrace;
import io.metastore.turns.Budget;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives each write what it may add and read when it is applied; see {@link Spending}. In "default",
 * only writes that keep values need that, because the size of the others is known, and bounded
 * while they are under way. Also refuses what would fill the memory with users, or the cluster with
 * a restore. Any thread.
 */
public record Allowances(Proposer log, Stores stores, Member member) implements Proposer {
    /** A restore leaves one part in so many of the cluster's quota to the other tenants. */
    private static final int RESERVE_FRACTION = 16;

    /** What a row of an import takes at most, as a multiple of its bytes, unless it is tiny. */
    private static final int IMPORT_FACTOR = 6;

    /**
     * The users and roles of "default" may take one part in so many of the heap. All other tenants
     * may take as much, and each a quarter of that.
     */
    private static final int USERS_FRACTION = 16;

    /**
     * What the member knows.
     *
     * @param writeBytesMax what one write may keep, and at least compare; a quarter of the memory
     *     for messages
     * @param usersBytes the memory of the users and roles of all other tenants than "default"
     */
    public record Member(
            long id,
            long writeBytesMax,
            long heapBytes,
            Supplier<SpaceGuards> cluster,
            LongSupplier usersBytes) {}

    private static final int FEW_USERS_BYTES = 32 << 10;

    @Override
    public CompletionStage<Message> submit(
            Command command,
            AnswerRoom room,
            String client,
            Executor executor,
            RequestTrace trace) {
        EtcdError refusal = refusal(command);
        return refusal == null
                ? log.submit(allowed(command), room, client, executor, trace)
                : CompletableFuture.failedFuture(refusal.exception());
    }

    private @Nullable EtcdError refusal(Command command) {
        return switch (command.getRequestCase()) {
            case AUTH_USER_ADD,
                    AUTH_ROLE_ADD,
                    AUTH_USER_GRANT_ROLE,
                    AUTH_ROLE_GRANT_PERMISSION,
                    AUTH_USER_CHANGE_PASSWORD ->
                    fitsAmongUsers(command) ? null : usersTooLarge();
            case IMPORT_PART -> fitsAsCopy(command) ? null : EtcdError.NO_SPACE;
            default -> null;
        };
    }

    /** A usual password can always be changed, and a few users can always be added. */
    private boolean fitsAmongUsers(Command command) {
        long bytes = stores.auth().state().memoryBytes() + command.getSerializedSize();
        long max = member.heapBytes() / USERS_FRACTION;
        if (bytes <= FEW_USERS_BYTES
                || (command.hasAuthUserChangePassword()
                        && command.getAuthUserChangePassword().getHashedPassword().length()
                                < AuthState.ENTRY_BYTES)) {
            return true;
        }
        return stores.state().isDefault()
                ? bytes <= max
                : bytes <= max / Budget.SHARES && member.usersBytes().getAsLong() <= max;
    }

    /** No quota has the room for the copy of a restore. */
    private boolean fitsAsCopy(Command command) {
        TenantRecord tenant = record();
        SpaceGuards cluster = member.cluster().get();
        return tenant == null
                || !TenantRules.isCopy(tenant)
                || cluster.roomBytes()
                        > cluster.quotaBytes() / RESERVE_FRACTION
                                + (long) IMPORT_FACTOR * command.getSerializedSize();
    }

    private @Nullable TenantRecord record() {
        return stores.tenants().register().numbered(stores.state().tenant());
    }

    /**
     * Each sum is read before its size, so a write in between counts twice rather than not at all.
     */
    private Command allowed(Command command) {
        if ((command.hasLeaseRevoke() || command.hasLeaseExpiry())
                && stores.level().isAtLeast(Level.LEDGER)) {
            var allowance =
                    Allowance.newBuilder()
                            .setRevokedBytesMax(Budget.SHARES * member.writeBytesMax());
            return command.toBuilder().setAllowance(allowance).build();
        }
        boolean keeps = RequestCosts.keptValues(command) > 0;
        TenantRecord tenant =
                stores.state().isDefault() || !RequestCosts.mayAdd(command) ? null : record();
        if ((!keeps && tenant == null) || !stores.level().isAtLeast(Level.LEDGER)) {
            return command;
        }
        var allowance = Allowance.newBuilder();
        if (keeps) {
            allowance
                    .setKeptBytesMax(member.writeBytesMax())
                    .setAllKeptBytesMax(
                            Spending.keptBytes(stores.storage().engine())
                                    + member.cluster().get().roomBytes());
        }
        if (tenant != null) {
            long written = Spending.writtenBytes(stores.engine());
            long size = stores.engine().sizeBytes();
            allowance
                    .setMemberId(member.id())
                    .setWrittenBytesMax(
                            Math.max(1, written + tenant.getLimits().getQuotaBytes() - size))
                    .setComparedBytesMax(Math.max(member.writeBytesMax(), 2 * size));
        }
        return command.toBuilder().setAllowance(allowance).build();
    }

    @Override
    public void failed(Command own, Throwable failure) {
        log.failed(own, failure);
    }

    @Override
    public boolean isLeaderKnown() {
        return log.isLeaderKnown();
    }

    private static EtcdError usersTooLarge() {
        LimitWarning.USERS.reached();
        return EtcdError.USERS_TOO_LARGE;
    }
}
