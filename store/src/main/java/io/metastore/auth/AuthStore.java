package io.metastore.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.tenant.ListRepeatableWritesResponse;
import io.metastore.api.tenant.Tokens;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The users and roles in the applied state. Only the apply thread changes them. Any thread may read
 * them. Reads do not access the engine, so they are cheap enough for every request.
 */
public final class AuthStore {
    private final View engine;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile AuthState state;

    /** Loads the users and roles in {@code engine}. */
    public AuthStore(View engine) {
        this.engine = engine;
        this.state = AuthRows.read(engine);
    }

    /** Reloads the users and roles after the state of the engine was replaced. */
    public void reload() {
        replace(AuthRows.read(engine));
    }

    /** Whether a row of another cluster can be read as a user, a role or a setting. */
    public static boolean isRow(ByteString key, ByteString value) {
        return AuthRows.isValid(key.toStringUtf8(), value);
    }

    public AuthState state() {
        return state;
    }

    /**
     * When a token was last used, in milliseconds since 1970; 0 if no member has reported it.
     *
     * @param token the beginning of its signature
     */
    public long tokenUsedMillis(ByteString token) {
        return TokenRows.usedMillis(engine, token);
    }

    /** Adds what keeps the tokens of a state valid in another cluster, if it has any. */
    public static ListRepeatableWritesResponse withTokens(
            ListRepeatableWritesResponse page, View state) {
        ByteString key = AuthRows.tokenKey(state);
        var tokens = Tokens.newBuilder().setKey(key).addAllUses(TokenRows.latest(state));
        return key.isEmpty() ? page : page.toBuilder().setTokens(tokens).build();
    }

    /** Starts the changes of one command. */
    public AuthWriter write(WriteBatch batch) {
        return new AuthWriter(this, batch);
    }

    /** Calls the listener after each change, on the apply thread. It must not block. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    void replace(AuthState next) {
        state = next;
        listeners.forEach(Runnable::run);
    }
}
