package io.metastore.auth;

import io.metastore.api.authpb.Permission;
import io.metastore.api.authpb.Role;
import io.metastore.api.authpb.User;
import java.util.List;
import java.util.function.Function;

/**
 * What a user may do.
 *
 * @param root whether the user may do everything, because of the role {@code root}
 * @param readable the keys that the user may read
 * @param writable the keys that the user may put and delete
 */
public record Rights(boolean root, KeyRanges readable, KeyRanges writable) {
    /** The rights of the member itself. */
    static final Rights EVERYTHING =
            new Rights(true, KeyRanges.of(List.of()), KeyRanges.of(List.of()));

    /** Combines the roles of a user, without a copy of their keys. */
    static Rights of(User user, Function<String, Rights> ofRole) {
        List<Rights> roles = user.getRolesList().stream().map(ofRole).toList();
        return new Rights(
                user.getRolesList().contains(AuthState.ROOT),
                KeyRanges.union(roles.stream().map(Rights::readable).toList()),
                KeyRanges.union(roles.stream().map(Rights::writable).toList()));
    }

    static Rights of(Role role) {
        return new Rights(
                false,
                keysWithout(Permission.Type.WRITE, role),
                keysWithout(Permission.Type.READ, role));
    }

    private static KeyRanges keysWithout(Permission.Type type, Role role) {
        return KeyRanges.of(
                role.getKeyPermissionList().stream()
                        .filter(permission -> permission.getPermType() != type)
                        .toList());
    }
}
