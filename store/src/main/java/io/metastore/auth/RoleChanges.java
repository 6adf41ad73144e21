package io.metastore.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.authpb.Permission;
import io.metastore.api.authpb.Role;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleDeleteRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Changes roles, with the same rules and errors as etcd. Apply thread. */
public final class RoleChanges {
    private static final Comparator<Permission> BY_KEY =
            Comparator.comparing(
                    Permission::getKey, ByteString.unsignedLexicographicalComparator());

    private RoleChanges() {}

    public static void add(AuthWriter writer, AuthRoleAddRequest request) {
        if (request.getName().isEmpty()) {
            throw EtcdError.ROLE_EMPTY.exception();
        }
        if (writer.role(request.getName()) != null) {
            throw EtcdError.ROLE_EXISTS.exception();
        }
        writer.put(Role.newBuilder().setName(ByteString.copyFromUtf8(request.getName())).build());
        writer.end();
    }

    /** Deletes a role and takes it from its users. */
    public static void delete(AuthWriter writer, AuthRoleDeleteRequest request) {
        String name = request.getRole();
        if (writer.isEnabled() && name.equals(AuthState.ROOT)) {
            throw EtcdError.INVALID_AUTH_MANAGEMENT.exception();
        }
        existing(writer, name);
        writer.deleteRole(name);
        for (String user : writer.userNames(name)) {
            writer.put(UserChanges.without(UserChanges.existing(writer, user), name));
        }
        writer.end();
    }

    /** Adds a permission, or replaces the type of the one for the same range. */
    public static void grant(AuthWriter writer, AuthRoleGrantPermissionRequest request) {
        if (!request.hasPerm()) {
            throw EtcdError.PERMISSION_NOT_GIVEN.exception();
        }
        Permission granted = request.getPerm();
        if (granted.getKey().isEmpty()
                || KeyRange.of(granted.getKey(), granted.getRangeEnd()).isEmpty()) {
            throw EtcdError.INVALID_AUTH_MANAGEMENT.exception();
        }
        Role role = existing(writer, request.getName());
        List<Permission> all = new ArrayList<>(role.getKeyPermissionList());
        int first = firstOfKey(all, granted);
        if (first < all.size() && isOfSameRange(all.get(first), granted)) {
            all.set(first, granted);
        } else {
            all.add(granted);
            all.sort(BY_KEY);
        }
        put(writer, role, all);
    }

    public static void revoke(AuthWriter writer, AuthRoleRevokePermissionRequest request) {
        Role role = existing(writer, request.getRole());
        Permission revoked =
                Permission.newBuilder()
                        .setKey(request.getKey())
                        .setRangeEnd(request.getRangeEnd())
                        .build();
        List<Permission> rest = new ArrayList<>(role.getKeyPermissionList());
        if (!rest.removeIf(one -> isOfSameRange(one, revoked))) {
            throw EtcdError.PERMISSION_NOT_GRANTED.exception();
        }
        put(writer, role, rest);
    }

    /**
     * etcd only compares with the first permission of a key, so it may store two for the same
     * range.
     */
    private static int firstOfKey(List<Permission> permissions, Permission wanted) {
        int index = 0;
        while (index < permissions.size() && BY_KEY.compare(permissions.get(index), wanted) < 0) {
            index++;
        }
        return index;
    }

    private static boolean isOfSameRange(Permission one, Permission other) {
        return one.getKey().equals(other.getKey()) && one.getRangeEnd().equals(other.getRangeEnd());
    }

    private static void put(AuthWriter writer, Role role, List<Permission> permissions) {
        writer.put(role.toBuilder().clearKeyPermission().addAllKeyPermission(permissions).build());
        writer.end();
    }

    private static Role existing(AuthWriter writer, String name) {
        Role role = writer.role(name);
        if (role == null) {
            throw EtcdError.ROLE_NOT_FOUND.exception();
        }
        return role;
    }
}
