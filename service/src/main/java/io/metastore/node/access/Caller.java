package io.metastore.node.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.auth.PermissionCheck;
import io.metastore.command.Command;
import io.metastore.mvcc.row.KeyRange;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client behind a request, and the executor on which it expects the response. Services ask it
 * whether it may do what it requests. {@link Callers} creates it for each request.
 */
public final class Caller implements Executor {
    private final Principal principal;
    private final Origin origin;
    private final Executor executor;
    private final AccessEnforcer access;
    private final AuditTrail trail;

    Caller(
            Principal principal,
            Origin origin,
            Executor executor,
            AccessEnforcer access,
            AuditTrail trail) {
        this.principal = principal;
        this.origin = origin;
        this.executor = executor;
        this.access = access;
        this.trail = trail;
    }

    /** The member itself, which may do everything. */
    public static Caller ofMember(Executor executor) {
        return new Caller(
                Principal.MEMBER, Origin.MEMBER, executor, AccessEnforcer.OFF, AuditTrail.OFF);
    }

    /**
     * The same client, for the later steps of a request that waits. Its proof was valid in the
     * beginning, so only the rights of the user matter from now on.
     */
    public Caller established() {
        Principal established = principal.established();
        return established.equals(principal)
                ? this
                : new Caller(established, origin, executor, access, trail);
    }

    public Principal principal() {
        return principal;
    }

    public Origin origin() {
        return origin;
    }

    /** Where responses complete; the same object for all requests on an event loop. */
    public Executor executor() {
        return executor;
    }

    /**
     * Makes a change if this caller has the permission for it. The audit log shows it either way.
     *
     * @param permission calls the method of the check that belongs to the request
     * @return the result of the change; fails with the refusal, which is based on a state that is
     *     up to date
     */
    public <T> CompletionStage<T> changing(
            Message request,
            Consumer<PermissionCheck> permission,
            Supplier<CompletionStage<T>> change) {
        return run(request, true, () -> access.permitted(this, permission, change));
    }

    /**
     * Runs an operation that changes nothing if this caller has the permission for it.
     *
     * @param permission calls the method of the check that belongs to the request
     * @return the result of the operation; fails with the refusal, which is based on a state that
     *     is up to date
     */
    public <T> CompletionStage<T> permitted(
            Message request,
            Consumer<PermissionCheck> permission,
            Supplier<CompletionStage<T>> operation) {
        return run(request, false, () -> access.permitted(this, permission, operation));
    }

    /** Runs an operation that changes nothing and is only for the role root. */
    public <T> CompletionStage<T> administering(
            Message request, Supplier<CompletionStage<T>> operation) {
        return permitted(request, PermissionCheck::root, operation);
    }

    /**
     * Reads from the applied state if this caller has the permission for it, both before and after
     * the read. So the response never contains anything that was written after the permission was
     * revoked.
     *
     * @return the result of the read; fails with the refusal
     */
    public <T> CompletionStage<T> reading(
            Message request,
            Consumer<PermissionCheck> permission,
            Supplier<CompletionStage<T>> read) {
        return run(request, false, () -> access.reading(this, permission, read));
    }

    private <T> CompletionStage<T> run(
            Message request, boolean change, Supplier<CompletionStage<T>> operation) {
        return trail.record(
                this,
                request,
                change,
                () -> {
                    admit(change ? RequestKind.ofChange(request) : RequestKind.ofRead(request));
                    return operation.get();
                });
    }

    /**
     * Throws unless this member serves such a request now; see {@link MemberGate#admit}. The
     * methods that run an operation do this themselves.
     */
    public void admit(RequestKind kind) {
        access.gate().admit(kind);
    }

    /**
     * The parts of a range that this caller may read, ascending.
     *
     * @throws io.metastore.api.EtcdException if the caller must sign in first
     */
    public List<KeyRange> readable(KeyRange range) {
        return access.readable(this, range);
    }

    /** Whether this caller may read a key. */
    public boolean mayRead(ByteString key) {
        return mayRead(KeyRange.of(key, ByteString.EMPTY));
    }

    /** Whether this caller may read a whole range. */
    public boolean mayRead(KeyRange range) {
        return refusal(check -> check.read(range)) == null;
    }

    /** Why this caller lacks a permission in the applied state; null if it has it. */
    public @Nullable EtcdError refusal(Consumer<PermissionCheck> permission) {
        return access.refusal(this, permission);
    }

    /** Completes a command with its author, whose permissions are checked when it is applied. */
    public Command authored(Command.Builder command) {
        if (!principal.isAnonymous()) {
            command.setAuthor(principal.author());
        }
        return command.build();
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(task);
    }
}
