package io.metastore.node.auth;

import com.google.protobuf.ByteString;
import io.metastore.auth.AuthStore;
import io.metastore.command.AuthTokenUse;
import io.metastore.command.Command;
import io.metastore.node.replication.Proposer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Tells the other members which tokens are still in use, and which have been ended. Any thread. */
final class TokenUses {
    /** An end is recorded like the use of a token whose ID begins so. */
    private static final ByteString ENDED = ByteString.copyFromUtf8("ended/");

    private final AuthStore users;
    private final Proposer proposals;
    private final TokenKey key;

    TokenUses(AuthStore users, Proposer proposals, TokenKey key) {
        this.key = key;
        this.users = users;
        this.proposals = proposals;
    }

    /** The last use of a token that any member has reported; 0 if there is none. */
    long lastMillis(ByteString token) {
        return users.tokenUsedMillis(token);
    }

    /**
     * Reports a use. If that fails, the user only has to sign in again when switching to another
     * member.
     *
     * @param expiredMillis tokens that were last used before this have expired
     */
    void share(ByteString token, long usedMillis, long expiredMillis) {
        var unused = record(token, usedMillis, expiredMillis, Runnable::run);
    }

    boolean hasEnded(ByteString token) {
        return users.tokenUsedMillis(ENDED.concat(token)) != 0;
    }

    /**
     * Records that a token must be refused.
     *
     * @param untilMillis when it would have expired; the record stays at least so long
     * @param expiredMillis as in {@link #share}
     */
    CompletionStage<Void> end(
            ByteString token, long untilMillis, long expiredMillis, Executor executor) {
        // A move hands these records over only together with the key, which JWTs alone do not need.
        return key.ensure(executor)
                .thenCompose(
                        present ->
                                record(ENDED.concat(token), untilMillis, expiredMillis, executor));
    }

    private CompletionStage<Void> record(
            ByteString token, long usedMillis, long expiredMillis, Executor executor) {
        var use =
                AuthTokenUse.newBuilder()
                        .setToken(token)
                        .setUsedUnixMillis(usedMillis)
                        .setExpiredUnixMillis(expiredMillis);
        return proposals
                .submitOwn(Command.newBuilder().setAuthTokenUse(use), executor)
                .thenAccept(done -> {});
    }
}
