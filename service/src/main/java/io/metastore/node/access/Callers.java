package io.metastore.node.access;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Creates the caller of each request. Every way into the member uses it, so that none can forget
 * the permissions. Any thread; never blocks.
 */
public final class Callers {
    private final Caller.Rules rules;
    private final Authenticator authenticator;
    private final AuditTrail trail;

    /** Those of the tenant "default", if they sign in there. */
    private final @Nullable Callers cluster;

    public Callers(Caller.Rules rules, Authenticator authenticator, AuditTrail trail) {
        this(rules, authenticator, trail, null);
    }

    private Callers(
            Caller.Rules rules,
            Authenticator authenticator,
            AuditTrail trail,
            @Nullable Callers cluster) {
        this.cluster = cluster;
        this.rules = rules;
        this.authenticator = authenticator;
        this.trail = trail;
    }

    /** The same tenant for the administrator, who signs in at "default" and must be root there. */
    public Callers enteredFrom(Callers ofDefault) {
        return new Callers(rules, authenticator, trail.ofAdministrator(), ofDefault);
    }

    /** Fails unless the credentials are those of root, or authentication is off. */
    public CompletionStage<Caller> root(Credentials credentials, Origin origin, Executor executor) {
        return authenticate(credentials, origin, executor).thenCompose(Caller::asRoot);
    }

    /** Which requests this member serves now. */
    public MemberGate gate() {
        return rules.gate();
    }

    /**
     * Whether clients must sign in, or a recovering member cannot know it yet. If not, their
     * credentials need not be read.
     */
    public boolean mustSignIn() {
        return cluster != null || gate().isRecovering() || rules.users().get().isEnabled();
    }

    /**
     * Whether it matters who sends a request: because clients must sign in, because the audit log
     * names them, or because somebody measures the traffic.
     */
    public boolean wantOrigins() {
        return mustSignIn() || trail.isOn() || rules.traffic().isMeasured();
    }

    /** A client without credentials. It may do everything as long as authentication is off. */
    public Caller anonymous(Origin origin, Executor executor) {
        return new Caller(Principal.ANONYMOUS, origin, executor, rules, trail);
    }

    /**
     * Checks the credentials of a client.
     *
     * @param executor where the stage completes, unless it is complete on return, and later the
     *     response
     * @return fails with an {@code EtcdException} if the credentials are wrong, and with an {@link
     *     UnavailableException} if this member does not know the users yet
     */
    public CompletionStage<Caller> authenticate(
            Credentials credentials, Origin origin, Executor executor) {
        if (cluster != null) {
            return cluster.root(credentials, origin, executor)
                    .thenApply(root -> new Caller(root, rules, trail));
        }
        if (gate().isRecovering()) {
            return CompletableFuture.failedFuture(gate().recoveryRefusal());
        }
        return authenticator
                .authenticate(credentials, origin, executor)
                .whenComplete(
                        (principal, failure) -> {
                            if (failure != null) {
                                trail.recordRefusal(origin, credentials.claimedUser(), failure);
                            }
                        })
                .thenApply(principal -> new Caller(principal, origin, executor, rules, trail));
    }
}
