package io.metastore.node.access;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.auth.AuthState;
import io.metastore.auth.LeaseKeys;
import io.metastore.auth.PermissionCheck;
import io.metastore.mvcc.row.KeyRange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operations of callers only with the necessary permissions. {@link PermissionCheck}
 * decides; this class determines when, and by which state of users and roles. Permits everything
 * while authentication is off. Any thread.
 */
public final class AccessEnforcer {
    /** Permits everything. */
    static final AccessEnforcer OFF =
            new AccessEnforcer(
                    () -> AuthState.OFF,
                    (lease, from) -> null,
                    executor -> CompletableFuture.completedFuture(null));

    private final MemberGate gate;
    private final Supplier<AuthState> state;
    private final LeaseKeys leaseKeys;
    private final Function<Executor, CompletionStage<Void>> upToDate;

    /** For a member that admits every kind of request. */
    public AccessEnforcer(
            Supplier<AuthState> state,
            LeaseKeys leaseKeys,
            Function<Executor, CompletionStage<Void>> upToDate) {
        this(MemberGate.OPEN, state, leaseKeys, upToDate);
    }

    /**
     * @param state returns the users and roles in the applied state
     * @param upToDate completes when the applied state contains all earlier changes
     */
    public AccessEnforcer(
            MemberGate gate,
            Supplier<AuthState> state,
            LeaseKeys leaseKeys,
            Function<Executor, CompletionStage<Void>> upToDate) {
        this.gate = gate;
        this.state = state;
        this.leaseKeys = leaseKeys;
        this.upToDate = upToDate;
    }

    MemberGate gate() {
        return gate;
    }

    /** Whether clients must sign in. */
    boolean isOn() {
        return state.get().isEnabled();
    }

    <T> CompletionStage<T> permitted(
            Caller caller,
            Consumer<PermissionCheck> permission,
            Supplier<CompletionStage<T>> operation) {
        try {
            check(state.get(), caller, permission);
        } catch (EtcdException refusal) {
            // Another member may already have granted the permission.
            return upToDate.apply(caller.executor())
                    .thenCompose(
                            point -> {
                                check(state.get(), caller, permission);
                                return operation.get();
                            });
        }
        return operation.get();
    }

    <T> CompletionStage<T> reading(
            Caller caller,
            Consumer<PermissionCheck> permission,
            Supplier<CompletionStage<T>> read) {
        AuthState before = state.get();
        if (!before.isEnabled()) {
            return read.get();
        }
        check(before, caller, permission);
        return read.get()
                .thenApply(
                        response -> {
                            AuthState after = state.get();
                            if (after != before) {
                                check(after, caller, permission);
                            }
                            return response;
                        });
    }

    List<KeyRange> readable(Caller caller, KeyRange range) {
        AuthState now = state.get();
        return now.isEnabled()
                ? new PermissionCheck(now, caller.principal().author(), leaseKeys).readable(range)
                : List.of(range);
    }

    @Nullable EtcdError refusal(Caller caller, Consumer<PermissionCheck> permission) {
        try {
            check(state.get(), caller, permission);
            return null;
        } catch (EtcdException e) {
            return e.error();
        }
    }

    private void check(AuthState now, Caller caller, Consumer<PermissionCheck> permission) {
        if (now.isEnabled()) {
            permission.accept(new PermissionCheck(now, caller.principal().author(), leaseKeys));
        }
    }
}
