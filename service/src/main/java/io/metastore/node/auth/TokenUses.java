package io.metastore.node.auth;

import com.google.protobuf.ByteString;
import io.metastore.auth.AuthStore;
import io.metastore.command.AuthTokenUse;
import io.metastore.command.Command;
import io.metastore.node.replication.Proposer;

/** Tells the other members which tokens are still in use. Any thread. */
final class TokenUses {
    private final AuthStore users;
    private final Proposer proposals;

    TokenUses(AuthStore users, Proposer proposals) {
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
        var use =
                AuthTokenUse.newBuilder()
                        .setToken(token)
                        .setUsedUnixMillis(usedMillis)
                        .setExpiredUnixMillis(expiredMillis);
        proposals.submitOwn(Command.newBuilder().setAuthTokenUse(use), Runnable::run);
    }
}
