package io.metastore.node.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.admin.TopRequest;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.auth.AuthState;
import io.metastore.auth.LeaseKeys;
import io.metastore.auth.PermissionCheck;
import io.metastore.command.Author;
import io.metastore.command.Command;
import io.metastore.engine.LongScanException;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.runtime.Failures;
import io.metastore.node.traffic.Activity;
import io.metastore.node.traffic.Client;
import io.metastore.node.traffic.Traffic;
import io.metastore.tracing.RequestTrace;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client behind a request, and the executor on which it expects the response. {@link Callers}
 * creates it for each request. Any thread.
 *
 * <p>Services run their operations through it, so every way into the member has the same rules:
 *
 * <ol>
 *   <li>{@link MemberGate} says whether this member serves such a request now.
 *   <li>{@link PermissionCheck} says whether the user may do it, unless authentication is off.
 *   <li>{@link RateLimiter} delays or refuses what exceeds the limits of the tenant.
 *   <li>{@link AuditTrail} records changes and refusals.
 *   <li>{@link Traffic} counts requests and responses while somebody measures them.
 * </ol>
 */
public final class Caller implements Executor {
    /**
     * What the requests of all callers are judged by.
     *
     * @param users returns the users and roles in the applied state
     * @param upToDate completes when the applied state contains all earlier changes
     */
    public record Rules(
            MemberGate gate,
            Supplier<AuthState> users,
            LeaseLookup leases,
            Function<Executor, CompletionStage<Void>> upToDate,
            Traffic traffic,
            RateLimiter rateLimiter) {

        /** Permits everything. */
        static final Rules NONE =
                new Rules(
                        () -> AuthState.OFF,
                        (lease, from) -> null,
                        executor -> CompletableFuture.completedFuture(null));

        /** For a member that admits every kind of request. */
        public Rules(
                Supplier<AuthState> users,
                LeaseKeys leaseKeys,
                Function<Executor, CompletionStage<Void>> upToDate) {
            this(
                    MemberGate.OPEN,
                    users,
                    new LeaseLookup(leaseKeys, leaseKeys, Runnable::run),
                    upToDate,
                    new Traffic(),
                    RateLimiter.NONE);
        }
    }

    private final Principal principal;
    private final Origin origin;
    private final Executor executor;
    private final Rules rules;
    private final AuditTrail trail;
    private final boolean acceptsStandby;
    private final BooleanSupplier canceled;

    /** The same client in the tenant "default", if it has entered this tenant from there. */
    private final @Nullable Caller administrator;

    Caller(Principal principal, Origin origin, Executor executor, Rules rules, AuditTrail trail) {
        this.principal = principal;
        this.origin = origin;
        this.executor = executor;
        this.rules = rules;
        this.trail = trail;
        this.acceptsStandby = false;
        this.canceled = () -> false;
        this.administrator = null;
    }

    private Caller(
            Caller same, Principal principal, boolean acceptsStandby, BooleanSupplier canceled) {
        this(same, principal, same.origin, acceptsStandby, canceled);
    }

    private Caller(
            Caller same,
            Principal principal,
            Origin origin,
            boolean acceptsStandby,
            BooleanSupplier canceled) {
        this.principal = principal;
        this.origin = origin;
        this.executor = same.executor;
        this.rules = same.rules;
        this.trail = same.trail;
        this.acceptsStandby = acceptsStandby;
        this.canceled = canceled;
        this.administrator = same.administrator;
    }

    /**
     * The administrator in another tenant, where it may do everything, whoever the users there are.
     */
    Caller(Caller administrator, Rules rules, AuditTrail trail) {
        this.principal =
                new Principal(
                        Author.newBuilder()
                                .setUser(administrator.principal.user())
                                .setMember(true)
                                .build());
        this.origin = administrator.origin;
        this.executor = administrator.executor;
        this.rules = rules;
        this.trail = trail;
        this.acceptsStandby = false;
        this.canceled = () -> false;
        this.administrator = administrator.established();
    }

    /** Whether it is the administrator of the cluster, in a tenant besides "default". */
    public boolean hasEntered() {
        return administrator != null;
    }

    /** Whether it has not signed in, although its tenant asks for that. */
    public boolean isStranger() {
        return principal.isAnonymous() && rules.users().get().isEnabled();
    }

    /** Fails unless this caller has the role root. Only a refusal is recorded. */
    CompletionStage<Caller> asRoot() {
        var request = StatusRequest.getDefaultInstance();
        var self = CompletableFuture.completedFuture(this);
        return trail.record(
                this,
                request,
                false,
                () -> run(RequestKind.STATUS, request, PermissionCheck::root, () -> self));
    }

    /** The member itself, which may do everything. */
    public static Caller ofMember(Executor executor) {
        return new Caller(Principal.MEMBER, Origin.MEMBER, executor, Rules.NONE, AuditTrail.OFF);
    }

    /**
     * The same client, for the later steps of a request that waits. Its proof was valid in the
     * beginning, so only the rights of the user matter from now on.
     */
    public Caller established() {
        Principal established = principal.established();
        return established.equals(principal)
                ? this
                : new Caller(this, established, acceptsStandby, canceled);
    }

    /** Like {@link #established}, for work that outlives the request and its trace. */
    public Caller forJob() {
        var untraced =
                new Origin(origin.address(), origin.api(), RequestTrace.NONE, origin.authority());
        return new Caller(this, principal.established(), untraced, acceptsStandby, () -> false);
    }

    /**
     * The same client, which has said that the state of a standby is recent enough for its reads.
     */
    public Caller acceptingStandby() {
        return new Caller(this, principal, true, canceled);
    }

    /**
     * The same client, in a call that it can cancel.
     *
     * @param isCanceled may be asked by any thread
     */
    public Caller cancelable(BooleanSupplier isCanceled) {
        return new Caller(this, principal, acceptsStandby, isCanceled);
    }

    /** Whether it is known that nobody waits for the response any more. */
    public boolean hasCanceled() {
        return canceled.getAsBoolean();
    }

    public Principal principal() {
        return principal;
    }

    public Origin origin() {
        return origin;
    }

    /** Learns where the time of the request goes. */
    public RequestTrace trace() {
        return origin.trace();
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
        RequestKind kind = RequestRow.of(request).kind();
        Supplier<CompletionStage<T>> admitted =
                kind == RequestKind.STATUS ? change : unlessStuck(change);
        return counted(
                request,
                kind,
                trail.record(this, request, true, () -> run(kind, request, permission, admitted)));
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
        RequestKind kind = RequestKind.ofRead(request);
        return counted(
                request,
                kind,
                trail.record(
                        this, request, false, () -> run(kind, request, permission, operation)));
    }

    /** Runs an operation that changes nothing and is only for the role root. */
    public <T> CompletionStage<T> administering(
            Message request, Supplier<CompletionStage<T>> operation) {
        return permitted(request, PermissionCheck::root, operation);
    }

    /** Tells any user who has signed in something that is known at once. */
    public <T> CompletionStage<T> telling(Message request, Supplier<T> answer) {
        return permitted(
                request,
                PermissionCheck::signedIn,
                () -> CompletableFuture.completedFuture(answer.get()));
    }

    /** Runs a change that needs the role root. */
    public <T> CompletionStage<T> asRoot(Message request, Supplier<CompletionStage<T>> change) {
        return changing(request, PermissionCheck::root, change);
    }

    /** Runs an operation that changes nothing, shows no values, and is also for observers. */
    public <T> CompletionStage<T> observing(
            Message request, Supplier<CompletionStage<T>> operation) {
        return permitted(request, PermissionCheck::observer, operation);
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
        RequestKind kind = RequestKind.ofRead(request);
        return counted(
                request,
                kind,
                trail.record(this, request, false, () -> read(kind, request, permission, read)));
    }

    /**
     * For an operation that would wait for the log of this member. Changes and linearizable reads
     * are refused without this.
     */
    public <T> Supplier<CompletionStage<T>> unlessStuck(Supplier<CompletionStage<T>> operation) {
        return () -> {
            rules.gate().requireProgress();
            return operation.get();
        };
    }

    private <T> CompletionStage<T> counted(
            Message request, RequestKind kind, CompletionStage<T> result) {
        // A measurement does not count the request that has begun it.
        if (isMeasured() && !(request instanceof TopRequest)) {
            count(Activity.ofRequest(request, kind == RequestKind.WRITE));
            result.thenAccept(
                    response -> {
                        if (response instanceof Message sent) {
                            count(Activity.ofResponse(request, sent));
                        }
                    });
        }
        return result;
    }

    /** Counts a read that fails while it waits to begin, and so never comes to {@link #reading}. */
    public <T> CompletionStage<T> waiting(Message request, CompletionStage<T> wait) {
        return isMeasured()
                ? wait.whenComplete(
                        (ready, failure) -> {
                            if (failure != null) {
                                count(Activity.ofRequest(request, false));
                            }
                        })
                : wait;
    }

    /** Whether it is worth calling {@link #count}. */
    public boolean isMeasured() {
        return origin.isKnown() && rules.traffic().isMeasured();
    }

    /**
     * Adds to the traffic of this client. The methods that run an operation do this themselves for
     * its request and its response.
     */
    public void count(Activity activity) {
        var client = new Client(principal.user(), origin.host(), origin.address(), origin.api());
        rules.traffic().count(client, activity, hasEntered());
    }

    /**
     * Holds a read that is no message to the rates of its tenant.
     *
     * @param read tells the size of its result
     */
    public <T> CompletionStage<T> pacedRead(Function<LongConsumer, CompletionStage<T>> read) {
        RateLimiter rateLimiter = rules.rateLimiter();
        Supplier<CompletionStage<T>> charged =
                () -> read.apply(bytes -> rateLimiter.chargeRead(this, bytes));
        return Failures.inStage(
                () -> rateLimiter.run(Empty.getDefaultInstance(), RequestKind.READ, this, charged));
    }

    /** Counts a piece of a response, for the traffic of this client and the rate of its tenant. */
    public void received(Message request, Message piece) {
        rules.rateLimiter().chargeRead(this, piece.getSerializedSize());
        if (isMeasured()) {
            count(Activity.ofResponse(request, piece));
        }
    }

    /** Reads the next piece of a response as soon as the tenant's rate allows it. */
    public <T> CompletionStage<T> continueReading(Supplier<CompletionStage<T>> read) {
        return Failures.inStage(() -> rules.rateLimiter().continueRead(this, read));
    }

    private <T> CompletionStage<T> run(
            RequestKind kind,
            Message request,
            Consumer<PermissionCheck> permission,
            Supplier<CompletionStage<T>> operation) {
        admit(kind, request);
        if (isPermittedAtOnce(permission)) {
            return rules.rateLimiter().run(request, kind, this, operation);
        }
        // Another member may already have granted the permission.
        return rules.upToDate()
                .apply(executor)
                .thenCompose(point -> checked(permission))
                .thenCompose(permitted -> rules.rateLimiter().run(request, kind, this, operation));
    }

    private boolean isPermittedAtOnce(Consumer<PermissionCheck> permission) {
        try {
            checkBriefly(permission);
            return true;
        } catch (EtcdException | LongScanException e) {
            return false;
        }
    }

    private CompletionStage<Void> checked(Consumer<PermissionCheck> permission) {
        try {
            checkBriefly(permission);
            return CompletableFuture.completedFuture(null);
        } catch (LongScanException e) {
            return CompletableFuture.runAsync(
                            () -> check(rules.users().get(), permission), rules.leases().workers())
                    .whenCompleteAsync((permitted, refusal) -> {}, executor);
        }
    }

    private void checkBriefly(Consumer<PermissionCheck> permission) {
        AuthState users = rules.users().get();
        if (users.isEnabled()) {
            permission.accept(
                    new PermissionCheck(users, principal.author(), rules.leases().brief()));
        }
    }

    private <T> CompletionStage<T> read(
            RequestKind kind,
            Message request,
            Consumer<PermissionCheck> permission,
            Supplier<CompletionStage<T>> read) {
        admit(kind, request);
        AuthState before = rules.users().get();
        check(before, permission);
        CompletionStage<T> result = rules.rateLimiter().run(request, kind, this, read);
        if (!before.isEnabled() && rules.rateLimiter().equals(RateLimiter.NONE)) {
            return result;
        }
        return result.thenApply(
                response -> {
                    AuthState after = rules.users().get();
                    if (after != before) {
                        checkAgain(after, permission, response);
                    }
                    return response;
                });
    }

    private void checkAgain(AuthState users, Consumer<PermissionCheck> permission, Object result) {
        try {
            check(users, permission);
        } catch (RuntimeException refusal) {
            if (result instanceof Discardable unsent) {
                unsent.discard();
            }
            throw refusal;
        }
    }

    private void check(AuthState users, Consumer<PermissionCheck> permission) {
        if (users.isEnabled()) {
            permission.accept(permissions(users));
        }
    }

    private PermissionCheck permissions(AuthState users) {
        return new PermissionCheck(users, principal.author(), rules.leases().whole());
    }

    /**
     * Throws unless this member serves such a request now; see {@link MemberGate#admit}. The
     * methods that run an operation do this themselves.
     */
    public void admit(RequestKind kind) {
        admit(kind, null);
    }

    /** The same for a request that changes nothing. */
    public void admitRead(Message request) {
        admit(RequestKind.ofRead(request), request);
    }

    private void admit(RequestKind kind, @Nullable Message request) {
        rules.gate().admit(kind);
        StandbyRules.admit(rules.gate().standby(), kind, request, acceptsStandby);
    }

    /**
     * The parts of a range that this caller may read, ascending.
     *
     * @throws EtcdException if the caller must sign in first
     */
    public List<KeyRange> readable(KeyRange range) {
        AuthState users = rules.users().get();
        return users.isEnabled() ? permissions(users).readable(range) : List.of(range);
    }

    /** Whether this caller has the role root or that of an observer, or needs none. */
    public boolean isObserver() {
        return refusal(PermissionCheck::observer) == null;
    }

    public boolean isRoot() {
        return refusal(PermissionCheck::root) == null;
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
        if (administrator != null) {
            return administrator.refusal(PermissionCheck::root);
        }
        try {
            check(rules.users().get(), permission);
            return null;
        } catch (EtcdException e) {
            return e.error();
        }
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
