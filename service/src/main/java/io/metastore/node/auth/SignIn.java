package io.metastore.node.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.AuthenticateResponse;
import io.metastore.auth.Account;
import io.metastore.auth.AuthState;
import io.metastore.auth.AuthStore;
import io.metastore.command.Author;
import io.metastore.node.access.Authenticator;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Credentials;
import io.metastore.node.access.Credentials.Password;
import io.metastore.node.access.Origin;
import io.metastore.node.access.Principal;
import io.metastore.node.replication.Headers;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.runtime.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Checks who clients are: by a token, by a name and a password, or by a certificate. Any thread;
 * never blocks.
 */
public final class SignIn implements Authenticator {
    private final AuthStore users;
    private final LinearizableReads reads;
    private final Headers headers;
    private final Passwords passwords;
    private final Tokens tokens;

    SignIn(
            AuthStore users,
            LinearizableReads reads,
            Headers headers,
            Passwords passwords,
            Tokens tokens) {
        this.users = users;
        this.reads = reads;
        this.headers = headers;
        this.passwords = passwords;
        this.tokens = tokens;
    }

    @Override
    public CompletionStage<Principal> authenticate(
            Credentials credentials, Origin origin, Executor executor) {
        if (!users.state().isEnabled()) {
            return CompletableFuture.completedFuture(Principal.ANONYMOUS);
        }
        if (credentials.token() != null) {
            return verify(credentials.token(), executor);
        }
        if (credentials.password() != null) {
            Password password = credentials.password();
            return Failures.inStage(() -> check(password, origin, executor))
                    .thenApply(SignIn::principal);
        }
        String name = credentials.certificateName();
        return CompletableFuture.completedFuture(
                name == null
                        ? Principal.ANONYMOUS
                        : new Principal(Author.newBuilder().setUser(name).build()));
    }

    /** Whether none are needed, or these are known to be right without a wait. */
    public boolean recognizes(Credentials credentials) {
        AuthState state = users.state();
        Password password = credentials.password();
        if (!state.isEnabled()) {
            return true;
        }
        if (password != null) {
            Account account = state.account(password.user());
            return account != null && passwords.remembers(account.passwordHash(), password);
        }
        try {
            return credentials.token() != null
                    && !tokens.verify(state, credentials.token()).user().isEmpty();
        } catch (EtcdException unknown) {
            return false;
        }
    }

    private CompletionStage<Principal> verify(String token, Executor executor) {
        try {
            return CompletableFuture.completedFuture(tokens.verify(users.state(), token));
        } catch (EtcdException refusal) {
            // Another member may have issued it for a user that is new here.
            return reads.linearizable(executor)
                    .thenApply(point -> tokens.verify(users.state(), token));
        }
    }

    /**
     * Issues a token for a name and a password.
     *
     * @return completes on the caller's executor
     */
    public CompletionStage<AuthenticateResponse> authenticate(
            AuthenticateRequest request, Caller caller) {
        Password password = new Password(request.getName(), request.getPassword());
        return caller.changing(request, check -> {}, () -> issue(password, caller));
    }

    private CompletionStage<AuthenticateResponse> issue(Password password, Caller caller) {
        Executor executor = caller.executor();
        // Without a leader, operators still have to see what is wrong.
        return reads.latest(executor)
                .thenCompose(point -> check(password, caller.origin(), executor))
                .thenCompose(account -> tokensReady(caller).thenApply(ready -> account))
                .thenApply(
                        account ->
                                AuthenticateResponse.newBuilder()
                                        .setHeader(headers.current())
                                        .setToken(tokens.issue(users.state(), account))
                                        .build());
    }

    /** Makes all members refuse a token, unless they do so anyway. Completes on any thread. */
    public CompletionStage<Void> signOut(String token, Caller caller) {
        AuthState state = users.state();
        if (!state.isEnabled() || !recognizes(new Credentials(token, null, null))) {
            return CompletableFuture.completedFuture(null);
        }
        return Failures.inStage(
                caller.unlessStuck(() -> tokens.end(state, token, caller.executor())));
    }

    /** Whether a user exists who can never have a password. */
    public boolean isCertificateOnly(String name) {
        Account account = users.state().account(name);
        return account != null && account.user().getOptions().getNoPassword();
    }

    /**
     * Whether a client would have the role root, also while authentication is still off. Completes
     * on any thread.
     */
    public CompletionStage<Boolean> wouldBeRoot(Credentials credentials, Origin origin) {
        Password password = credentials.password();
        String name = password != null ? password.user() : credentials.certificateName();
        Account account = name == null ? null : users.state().account(name);
        if (account == null || !account.roles().contains(AuthState.ROOT)) {
            return CompletableFuture.completedFuture(false);
        }
        ByteString hash = account.passwordHash();
        return password == null || hash.isEmpty() || passwords.isTooCostly(hash)
                ? CompletableFuture.completedFuture(password == null)
                : passwords.matches(hash, password, origin);
    }

    private CompletionStage<Void> tokensReady(Caller caller) {
        Supplier<CompletionStage<Void>> ready = () -> tokens.ready(caller.executor());
        return (tokens.needsWrite(users.state()) ? caller.unlessStuck(ready) : ready).get();
    }

    /** Unknown users and wrong passwords lead to the same error. */
    private CompletionStage<Account> check(Password password, Origin origin, Executor executor) {
        AuthState state = users.state();
        if (!state.isEnabled()) {
            throw EtcdError.AUTH_NOT_ENABLED.exception();
        }
        Account account = state.account(password.user());
        ByteString hash = account == null ? ByteString.EMPTY : account.passwordHash();
        if (account == null || hash.isEmpty()) {
            throw EtcdError.AUTH_FAILED.exception();
        }
        if (passwords.isTooCostly(hash)) {
            throw EtcdError.PASSWORD_TOO_COSTLY.exception();
        }
        return passwords
                .matches(hash, password, origin)
                .thenApplyAsync(
                        right -> {
                            if (!right) {
                                throw EtcdError.AUTH_FAILED.exception();
                            }
                            return account;
                        },
                        executor);
    }

    static Principal principal(Account account) {
        return new Principal(
                Author.newBuilder()
                        .setUser(account.user().getName().toStringUtf8())
                        .setCredential(account.credential())
                        .build());
    }
}
