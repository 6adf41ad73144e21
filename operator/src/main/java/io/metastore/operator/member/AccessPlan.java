package io.metastore.operator.member;

import com.google.protobuf.ByteString;
import io.metastore.api.authpb.Permission;
import io.metastore.api.authpb.UserAddOptions;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleDeleteRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.metastore.operator.api.AuthSpec;
import io.metastore.operator.api.ManagedAccess;
import io.metastore.operator.api.RoleSpec;
import io.metastore.operator.api.UnlistedPolicy;
import io.metastore.operator.api.UserSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The changes that turn the present users and roles into the specified ones. First takes away what
 * is not specified, so that an interrupted run never leaves more rights than intended.
 */
final class AccessPlan {
    private static final String ROOT = "root";

    private final List<AccessChange> changes = new ArrayList<>();

    private AccessPlan() {}

    /**
     * @param roles the present permissions by role
     * @param users the present roles by user
     * @param managed what earlier specifications have listed
     */
    static List<AccessChange> changes(
            Map<String, Set<Permission>> roles,
            Map<String, Set<String>> users,
            AuthSpec auth,
            ManagedAccess managed) {
        var plan = new AccessPlan();
        Map<String, Set<String>> wantedUsers = new TreeMap<>();
        for (UserSpec user : auth.usersOrEmpty()) {
            wantedUsers.put(String.valueOf(user.name()), new TreeSet<>(user.rolesOrEmpty()));
        }
        wantedUsers.put(ROOT, Set.of(ROOT));
        Map<String, Set<Permission>> wantedRoles = new TreeMap<>();
        for (RoleSpec role : auth.rolesOrEmpty()) {
            wantedRoles.put(String.valueOf(role.name()), Permissions.of(role));
        }
        if (auth.unlisted() != UnlistedPolicy.Keep) {
            // The others may have come with a backup, or from a program such as Kamaji.
            boolean all = auth.unlisted() == UnlistedPolicy.Delete;
            new TreeSet<>(users.keySet())
                    .stream()
                            .filter(user -> !wantedUsers.containsKey(user))
                            .filter(user -> all || managed.hasUser(user))
                            .forEach(plan::deleteUser);
            new TreeSet<>(roles.keySet())
                    .stream()
                            .filter(role -> !role.equals(ROOT) && !wantedRoles.containsKey(role))
                            .filter(role -> all || managed.hasRole(role))
                            .forEach(plan::deleteRole);
        }
        wantedRoles.forEach((role, wanted) -> plan.role(role, roles.get(role), wanted));
        if (!roles.containsKey(ROOT)) {
            plan.addRole(ROOT);
        }
        wantedUsers.forEach((user, wanted) -> plan.user(user, users.get(user), wanted));
        return plan.changes;
    }

    private void role(String role, Set<Permission> present, Set<Permission> wanted) {
        if (present == null) {
            addRole(role);
        }
        Set<Permission> now = present == null ? Set.of() : present;
        Set<ByteString> ranges = new HashSet<>();
        wanted.forEach(permission -> ranges.add(Permissions.range(permission)));
        now.stream()
                .filter(permission -> !ranges.contains(Permissions.range(permission)))
                .forEach(permission -> revoke(role, permission));
        // A grant for the same range replaces the previous one.
        wanted.stream()
                .filter(permission -> !now.contains(permission))
                .forEach(permission -> grant(role, permission));
    }

    private void user(String user, Set<String> present, Set<String> wanted) {
        if (present == null) {
            addUser(user);
        }
        Set<String> now = present == null ? Set.of() : present;
        now.stream()
                .filter(role -> !wanted.contains(role))
                .sorted()
                .forEach(role -> revokeRole(user, role));
        wanted.stream().filter(role -> !now.contains(role)).forEach(role -> grantRole(user, role));
    }

    private void addRole(String role) {
        var request = AuthRoleAddRequest.newBuilder().setName(role).build();
        changes.add(new AccessChange("add role " + role, stub -> stub.roleAdd(request)));
    }

    private void deleteRole(String role) {
        var request = AuthRoleDeleteRequest.newBuilder().setRole(role).build();
        changes.add(new AccessChange("delete role " + role, stub -> stub.roleDelete(request)));
    }

    private void grant(String role, Permission permission) {
        var request = AuthRoleGrantPermissionRequest.newBuilder().setName(role).setPerm(permission);
        changes.add(
                new AccessChange(
                        "grant %s %s".formatted(role, Permissions.text(permission)),
                        stub -> stub.roleGrantPermission(request.build())));
    }

    private void revoke(String role, Permission permission) {
        var request =
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(role)
                        .setKey(permission.getKey())
                        .setRangeEnd(permission.getRangeEnd());
        changes.add(
                new AccessChange(
                        "revoke %s %s".formatted(role, Permissions.text(permission)),
                        stub -> stub.roleRevokePermission(request.build())));
    }

    /** Without a password, so that only a certificate identifies the user. */
    private void addUser(String user) {
        var request =
                AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build();
        changes.add(new AccessChange("add user " + user, stub -> stub.userAdd(request)));
    }

    private void deleteUser(String user) {
        var request = AuthUserDeleteRequest.newBuilder().setName(user).build();
        changes.add(new AccessChange("delete user " + user, stub -> stub.userDelete(request)));
    }

    private void grantRole(String user, String role) {
        var request = AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build();
        changes.add(
                new AccessChange(
                        "give %s the role %s".formatted(user, role),
                        stub -> stub.userGrantRole(request)));
    }

    private void revokeRole(String user, String role) {
        var request = AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role).build();
        changes.add(
                new AccessChange(
                        "take the role %s from %s".formatted(role, user),
                        stub -> stub.userRevokeRole(request)));
    }
}
