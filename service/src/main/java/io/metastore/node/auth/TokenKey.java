package io.metastore.node.auth;

import com.google.protobuf.ByteString;
import io.metastore.auth.AuthStore;
import io.metastore.auth.AuthWriter;
import io.metastore.command.AuthTokenKey;
import io.metastore.command.Command;
import io.metastore.node.replication.Proposer;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Creates the replicated key that all members sign tokens with. Any thread. */
final class TokenKey {
    private final AuthStore users;
    private final Proposer proposals;
    private final LongSupplier randomLongs;

    TokenKey(AuthStore users, Proposer proposals, LongSupplier randomLongs) {
        this.users = users;
        this.proposals = proposals;
        this.randomLongs = randomLongs;
    }

    /**
     * Completes on the executor when there is a key. If several members propose one at the same
     * time, the first key in the log counts.
     */
    CompletionStage<Void> ensure(Executor executor) {
        if (!users.state().tokenKey().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Command.Builder offer =
                Command.newBuilder()
                        .setAuthTokenKey(AuthTokenKey.newBuilder().setKey(randomKey(randomLongs)));
        return proposals.submitOwn(offer, executor).thenAccept(done -> {});
    }

    /** A new secret key. */
    static ByteString randomKey(LongSupplier randomLongs) {
        ByteBuffer key = ByteBuffer.allocate(AuthWriter.TOKEN_KEY_BYTES);
        while (key.hasRemaining()) {
            key.putLong(randomLongs.getAsLong());
        }
        return ByteString.copyFrom(key.flip());
    }
}
