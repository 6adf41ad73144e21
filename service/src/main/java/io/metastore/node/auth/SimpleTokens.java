package io.metastore.node.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.auth.Account;
import io.metastore.auth.AuthState;
import io.metastore.node.access.Principal;
import io.metastore.sharing.SharedCache;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Tokens that all members can verify, because they are signed with a replicated key. A token
 * expires when it has not been used for a while, and when its user gets another password or is
 * deleted. Members tell each other about tokens that are used for longer than their TTL. Any
 * thread.
 */
final class SimpleTokens implements Tokens {
    /** About what a session takes, besides the token and the name of the user in it. */
    private static final int SESSION_BYTES = 256;

    private final TokenKey key;
    private final TokenUses uses;
    private final long ttlMillis;
    private final LongSupplier wallMillis;

    /** Without its session, a token counts as last used when the members were last told so. */
    private final SharedCache.Part<String, Session> sessions;

    /**
     * @param ttlMillis how long a token stays valid after its last use
     * @param wallMillis milliseconds since 1970. The clocks of the members may differ by much less
     *     than the TTL
     */
    SimpleTokens(
            TokenKey key,
            TokenUses uses,
            long ttlMillis,
            LongSupplier wallMillis,
            SharedCache.Share cache) {
        sessions = cache.newPart(Session.class);
        this.key = key;
        this.uses = uses;
        this.ttlMillis = ttlMillis;
        this.wallMillis = wallMillis;
    }

    @Override
    public CompletionStage<Void> ready(Executor executor) {
        return key.ensure(executor);
    }

    @Override
    public boolean needsWrite(AuthState state) {
        return state.tokenKey().isEmpty();
    }

    @Override
    public String issue(AuthState state, Account account) {
        return SignedToken.issue(
                account.user().getName(), wallMillis.getAsLong(), signature(state, account));
    }

    @Override
    public Principal verify(AuthState state, String text) {
        long now = wallMillis.getAsLong();
        Session session = sessions.get(text);
        if (session == null) {
            session = open(state, text);
            sessions.put(text, session, SESSION_BYTES + 2 * text.length());
        }
        if (!session.isValid(state, now - ttlMillis) || uses.hasEnded(session.id)) {
            sessions.remove(text);
            throw EtcdError.INVALID_AUTH_TOKEN.exception();
        }
        session.usedMillis = now;
        if (now - session.sharedMillis > ttlMillis / 2) {
            session.sharedMillis = now;
            uses.share(session.id, now, now - ttlMillis);
        }
        return session.principal;
    }

    @Override
    public CompletionStage<Void> end(AuthState state, String text, Executor executor) {
        long now = wallMillis.getAsLong();
        var unused = verify(state, text);
        return uses.end(open(state, text).id, now + ttlMillis, now - ttlMillis, executor);
    }

    /** Starts a session with a token that this member has not seen yet. */
    private Session open(AuthState state, String text) {
        SignedToken token = SignedToken.parse(text);
        Account account = token == null ? null : state.account(token.user().toStringUtf8());
        if (account == null
                || state.tokenKey().isEmpty()
                || !token.isSignedBy(signature(state, account))) {
            throw EtcdError.INVALID_AUTH_TOKEN.exception();
        }
        long usedMillis = Math.max(token.issuedMillis(), uses.lastMillis(token.id()));
        return new Session(token.id(), account, state.tokenKey(), usedMillis);
    }

    /** The password is part of the key, so that a new one ends all tokens of the user. */
    private static Signature signature(AuthState state, Account account) {
        return new Signature(state.tokenKey().concat(account.passwordHash()));
    }

    /** A token in use. */
    private static final class Session {
        private final ByteString id;
        private final Principal principal;
        private final ByteString key;
        private volatile long usedMillis;

        /** The last use that all members know of. */
        private volatile long sharedMillis;

        private Session(ByteString id, Account account, ByteString key, long usedMillis) {
            this.id = id;
            this.principal = SignIn.principal(account);
            this.key = key;
            this.usedMillis = usedMillis;
            this.sharedMillis = usedMillis;
        }

        private boolean isValid(AuthState state, long usedMillisMin) {
            Account account = state.account(principal.user());
            return account != null
                    && account.credential() == principal.author().getCredential()
                    && key.equals(state.tokenKey())
                    && usedMillis >= usedMillisMin;
        }
    }
}
