package io.metastore.node.auth;

import io.metastore.auth.Account;
import io.metastore.auth.AuthState;
import io.metastore.node.access.Principal;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Issues and verifies tokens. Every member accepts the tokens of all others. Any thread. */
interface Tokens {
    /** Completes on the executor when tokens can be issued. */
    CompletionStage<Void> ready(Executor executor);

    /** Whether {@link #ready} has to write to the log. */
    default boolean needsWrite(AuthState state) {
        return false;
    }

    /** A new token for a user who has signed in. */
    String issue(AuthState state, Account account);

    /**
     * The user that a token belongs to.
     *
     * @throws io.metastore.api.EtcdException INVALID_AUTH_TOKEN if it is forged, has expired or
     *     ended, or belongs to a user with another password by now
     */
    Principal verify(AuthState state, String token);

    /**
     * Makes all members refuse a token. Completes on the executor when this one does.
     *
     * @throws io.metastore.api.EtcdException like {@link #verify}
     */
    CompletionStage<Void> end(AuthState state, String token, Executor executor);
}
