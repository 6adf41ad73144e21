package io.metastore.auth;

import static io.metastore.auth.AuthState.ENTRY_BYTES;

import io.metastore.api.authpb.Role;
import io.metastore.api.authpb.User;
import io.metastore.engine.memory.PersistentMap;
import org.jspecify.annotations.Nullable;

/**
 * All users and roles by name. A change returns a new value, and does not visit the others.
 *
 * @param memoryBytes the most that they take in memory, with what follows from them
 */
record UsersAndRoles(PersistentMap<User> users, PersistentMap<Role> roles, long memoryBytes) {
    static final UsersAndRoles NONE =
            new UsersAndRoles(PersistentMap.empty(User.class), PersistentMap.empty(Role.class), 0);

    UsersAndRoles with(String name, User user) {
        long more = bytes(user) - bytes(users.get(name));
        return new UsersAndRoles(users.with(name, user), roles, memoryBytes + more);
    }

    UsersAndRoles withoutUser(String name) {
        return new UsersAndRoles(users.without(name), roles, memoryBytes - bytes(users.get(name)));
    }

    UsersAndRoles with(String name, Role role) {
        long more = bytes(role) - bytes(roles.get(name));
        return new UsersAndRoles(users, roles.with(name, role), memoryBytes + more);
    }

    UsersAndRoles withoutRole(String name) {
        return new UsersAndRoles(users, roles.without(name), memoryBytes - bytes(roles.get(name)));
    }

    private static long bytes(@Nullable User user) {
        return user == null
                ? 0
                : 2L * user.getSerializedSize()
                        + ENTRY_BYTES
                        + (long) user.getRolesCount() * ENTRY_BYTES / 4;
    }

    private static long bytes(@Nullable Role role) {
        return role == null
                ? 0
                : 4L * role.getSerializedSize() + (1L + role.getKeyPermissionCount()) * ENTRY_BYTES;
    }
}
