package io.metastore.auth;

import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import io.metastore.api.authpb.Role;
import io.metastore.api.authpb.User;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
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
            new AuthState(false, 1, Map.of(), Map.of(), ByteString.EMPTY);

    /** What a user, a role or a permission takes in memory besides its texts, at most. */
    public static final int ENTRY_BYTES = 256;

    /** The order in which etcd stores and lists names. */
    public static final Comparator<String> BY_BYTES =
            Comparator.comparing(
                    ByteString::copyFromUtf8, ByteString.unsignedLexicographicalComparator());

    private final boolean enabled;
    private final long revision;
    private final Map<String, User> users;
    private final Map<String, Role> roles;
    private final ByteString tokenKey;

    private final Supplier<Long> memoryBytes = Suppliers.memoize(this::countMemory);

    /** The keys of the roles that have been used. All users of a role share them. */
    private final Map<String, Rights> roleRights = new ConcurrentHashMap<>();

    /** The accounts that have been used, because their permissions take time to compute. */
    private final Map<String, Account> accounts = new ConcurrentHashMap<>();

    /** Takes over the maps, which must not be changed afterwards. */
    AuthState(
            boolean enabled,
            long revision,
            Map<String, User> users,
            Map<String, Role> roles,
            ByteString tokenKey) {
        this.enabled = enabled;
        this.revision = revision;
        this.users = users;
        this.roles = roles;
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
        User user = known == null ? users.get(name) : null;
        if (user != null) {
            known = Account.of(user, Rights.of(user, this::rightsOfRole));
            accounts.put(name, known);
        }
        return known;
    }

    private Rights rightsOfRole(String name) {
        return roleRights.computeIfAbsent(
                name, first -> Rights.of(roles.getOrDefault(name, Role.getDefaultInstance())));
    }

    /** The most that users and roles take in memory, with what follows from them. */
    public long memoryBytes() {
        return memoryBytes.get();
    }

    private long countMemory() {
        long bytes = 0;
        for (User user : users.values()) {
            bytes +=
                    2L * user.getSerializedSize()
                            + ENTRY_BYTES
                            + (long) user.getRolesCount() * ENTRY_BYTES / 4;
        }
        for (Role role : roles.values()) {
            bytes +=
                    4L * role.getSerializedSize()
                            + (1L + role.getKeyPermissionCount()) * ENTRY_BYTES;
        }
        return bytes;
    }

    public @Nullable User user(String name) {
        return users.get(name);
    }

    /** The names of the users, ascending. */
    public List<String> userNames() {
        return sorted(users.keySet());
    }

    /** The names of the users with a role, ascending. */
    public List<String> userNames(String role) {
        return sorted(
                users.keySet().stream()
                        .filter(name -> users.get(name).getRolesList().contains(role))
                        .toList());
    }

    public @Nullable Role role(String name) {
        return roles.get(name);
    }

    /** The names of the roles, ascending. */
    public List<String> roleNames() {
        return sorted(roles.keySet());
    }

    /** The number of users and roles. */
    public int size() {
        return users.size() + roles.size();
    }

    Map<String, User> users() {
        return users;
    }

    Map<String, Role> roles() {
        return roles;
    }

    private static List<String> sorted(Collection<String> names) {
        return names.stream().sorted(BY_BYTES).toList();
    }
}
