package io.metastore.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.authpb.Role;
import io.metastore.api.authpb.User;
import io.metastore.api.tenant.Tokens;
import io.metastore.command.AuthTokenUse;
import io.metastore.engine.WriteBatch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes of one command. They take effect with {@link #end}, before the next command.
 * Apply thread.
 */
public final class AuthWriter {
    /** The size of the key that signs tokens. */
    public static final int TOKEN_KEY_BYTES = 32;

    private final AuthStore store;
    private final WriteBatch batch;
    private final AuthState before;

    private UsersAndRoles all;

    AuthWriter(AuthStore store, WriteBatch batch) {
        this.store = store;
        this.batch = batch;
        this.before = store.state();
        this.all = before.all();
    }

    /** From now on, clients must sign in. There must be a root user. */
    public void enable() {
        if (before.isEnabled()) {
            return;
        }
        User root = user(AuthState.ROOT);
        if (root == null) {
            throw EtcdError.ROOT_USER_NOT_EXIST.exception();
        }
        if (!root.getRolesList().contains(AuthState.ROOT)) {
            throw EtcdError.ROOT_ROLE_NOT_EXIST.exception();
        }
        AuthRows.putEnabled(batch, true);
        replace(true, before.revision(), before.tokenKey());
    }

    /** From now on, clients need not sign in. All tokens become invalid. */
    public void disable() {
        if (before.isEnabled()) {
            AuthRows.putEnabled(batch, false);
            AuthRows.putRevision(batch, before.revision() + 1);
            AuthRows.putTokenKey(batch, ByteString.EMPTY);
            TokenRows.clear(batch);
            replace(false, before.revision() + 1, ByteString.EMPTY);
        }
    }

    /** The rows of users and roles have been replaced by those of another cluster. */
    public void imported() {
        if (!AuthRows.read(batch).isEnabled()) {
            AuthRows.putTokenKey(batch, ByteString.EMPTY);
            TokenRows.clear(batch);
        }
        store.replace(AuthRows.read(batch));
    }

    /** Takes over the tokens of a tenant that moves here. */
    public void adopt(Tokens tokens) {
        AuthRows.putTokenKey(batch, tokens.getKey());
        for (Tokens.Use use : tokens.getUsesList()) {
            var row = AuthTokenUse.newBuilder().setToken(use.getToken());
            TokenRows.put(batch, row.setUsedUnixMillis(use.getUnixMillis()).build());
        }
        replace(before.isEnabled(), before.revision(), tokens.getKey());
    }

    /** Sets the key of tokens, unless there is one already. */
    public void offerTokenKey(ByteString key) {
        if (before.isEnabled() && before.tokenKey().isEmpty()) {
            AuthRows.putTokenKey(batch, key);
            replace(true, before.revision(), key);
        }
    }

    /** Records when a token was last used. */
    public void useToken(AuthTokenUse use) {
        if (before.isEnabled()) {
            TokenRows.put(batch, use);
        }
    }

    boolean isEnabled() {
        return before.isEnabled();
    }

    /** The names of the users that had a role before this command. */
    List<String> userNames(String role) {
        return before.userNames(role);
    }

    @Nullable User user(String name) {
        return all.users().get(name);
    }

    void put(User user) {
        all = all.with(user.getName().toStringUtf8(), user);
        AuthRows.put(batch, user);
    }

    void deleteUser(String name) {
        all = all.withoutUser(name);
        AuthRows.deleteUser(batch, name);
    }

    @Nullable Role role(String name) {
        return all.roles().get(name);
    }

    void put(Role role) {
        all = all.with(role.getName().toStringUtf8(), role);
        AuthRows.put(batch, role);
    }

    void deleteRole(String name) {
        all = all.withoutRole(name);
        AuthRows.deleteRole(batch, name);
    }

    /** Ends a change of users or roles, which gets the next auth revision. */
    void end() {
        AuthRows.putRevision(batch, before.revision() + 1);
        replace(before.isEnabled(), before.revision() + 1, before.tokenKey());
    }

    private void replace(boolean enabled, long revision, ByteString tokenKey) {
        store.replace(new AuthState(enabled, revision, all, tokenKey));
    }
}
