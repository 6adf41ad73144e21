package io.metastore.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.authpb.Role;
import io.metastore.api.authpb.User;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The users and roles after one entry of the log. Immutable, so that a request never sees half of a
 * change. Any thread.
 */
public final class AuthState {
    /** The name of the first user, and of the role with all permissions. */
    public static final String ROOT = "root";

    /** No users, and authentication is off. */
    public static final AuthState OFF =
            new AuthState(false, 1, UsersAndRoles.NONE, ByteString.EMPTY);

    /** What a user, a role or a permission takes in memory besides its texts, at most. */
    public static final int ENTRY_BYTES = 256;

    /** The order in which etcd stores and lists names. */
    public static final Comparator<String> BY_BYTES =
            Comparator.comparing(
                    ByteString::copyFromUtf8, ByteString.unsignedLexicographicalComparator());

    private final boolean enabled;
    private final long revision;
    private final UsersAndRoles all;
    private final ByteString tokenKey;

    /** The keys of the roles that have been used. All users of a role share them. */
    private final Map<String, Rights> roleRights = new ConcurrentHashMap<>();

    /** The accounts that have been used, because their permissions take time to compute. */
    private final Map<String, Account> accounts = new ConcurrentHashMap<>();

    AuthState(boolean enabled, long revision, UsersAndRoles all, ByteString tokenKey) {
        this.enabled = enabled;
        this.revision = revision;
        this.all = all;
        this.tokenKey = tokenKey;
    }

    /** Whether clients must sign in. */
    public boolean isEnabled() {
        return enabled;
    }

    /** Increases with each change of users and roles; 1 at first. */
    public long revision() {
        return revision;
    }

    /** The secret that all members sign and verify tokens with; empty if there is none yet. */
    public ByteString tokenKey() {
        return tokenKey;
    }

    /** The account of a user, or null if there is no such user. */
    public @Nullable Account account(String name) {
        Account known = accounts.get(name);
        User user = known == null ? user(name) : null;
        if (user != null) {
            known = Account.of(user, Rights.of(user, this::rightsOfRole));
            accounts.put(name, known);
        }
        return known;
    }

    private Rights rightsOfRole(String name) {
        return roleRights.computeIfAbsent(
                name,
                first ->
                        Rights.of(
                                Objects.requireNonNullElse(role(name), Role.getDefaultInstance())));
    }

    /** The most that users and roles take in memory, with what follows from them. */
    public long memoryBytes() {
        return all.memoryBytes();
    }

    public @Nullable User user(String name) {
        return all.users().get(name);
    }

    /** The names of the users, ascending. */
    public List<String> userNames() {
        return all.users().names();
    }

    /** The names of the users with a role, ascending. */
    public List<String> userNames(String role) {
        List<String> names = new ArrayList<>();
        all.users()
                .forEach(
                        (name, user) -> {
                            if (user.getRolesList().contains(role)) {
                                names.add(name);
                            }
                        });
        return names;
    }

    public @Nullable Role role(String name) {
        return all.roles().get(name);
    }

    /** The names of the roles, ascending. */
    public List<String> roleNames() {
        return all.roles().names();
    }

    /** The number of users and roles. */
    public int size() {
        return all.users().size() + all.roles().size();
    }

    UsersAndRoles all() {
        return all;
    }
}
