package io.metastore.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.authpb.User;
import io.metastore.api.authpb.UserAddOptions;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleRequest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Changes users, with the same rules and errors as etcd. Passwords arrive as bcrypt hashes. Apply
 * thread.
 */
public final class UserChanges {
    private UserChanges() {}

    public static void add(AuthWriter writer, AuthUserAddRequest request) {
        if (request.getName().isEmpty()) {
            throw EtcdError.USER_EMPTY.exception();
        }
        if (writer.user(request.getName()) != null) {
            throw EtcdError.USER_EXISTS.exception();
        }
        // Like etcd, store the options even if the request has none.
        UserAddOptions options = request.getOptions();
        User.Builder user =
                User.newBuilder()
                        .setName(ByteString.copyFromUtf8(request.getName()))
                        .setOptions(options);
        if (!options.getNoPassword()) {
            user.setPassword(decoded(request.getHashedPassword()));
        }
        writer.put(user.build());
        writer.end();
    }

    public static void delete(AuthWriter writer, AuthUserDeleteRequest request) {
        if (writer.isEnabled() && request.getName().equals(AuthState.ROOT)) {
            throw EtcdError.INVALID_AUTH_MANAGEMENT.exception();
        }
        existing(writer, request.getName());
        writer.deleteUser(request.getName());
        writer.end();
    }

    public static void changePassword(AuthWriter writer, AuthUserChangePasswordRequest request) {
        User user = existing(writer, request.getName());
        User.Builder changed = user.toBuilder().clearPassword();
        if (!user.getOptions().getNoPassword()) {
            changed.setPassword(decoded(request.getHashedPassword()));
        }
        writer.put(changed.build());
        writer.end();
    }

    /** Does nothing if the user has the role already. */
    public static void grantRole(AuthWriter writer, AuthUserGrantRoleRequest request) {
        User user = existing(writer, request.getUser());
        String role = request.getRole();
        // The role root need not exist.
        if (!role.equals(AuthState.ROOT) && writer.role(role) == null) {
            throw EtcdError.ROLE_NOT_FOUND.exception();
        }
        if (!user.getRolesList().contains(role)) {
            List<String> roles = new ArrayList<>(user.getRolesList());
            roles.add(role);
            roles.sort(AuthState.BY_BYTES);
            writer.put(user.toBuilder().clearRoles().addAllRoles(roles).build());
            writer.end();
        }
    }

    public static void revokeRole(AuthWriter writer, AuthUserRevokeRoleRequest request) {
        if (writer.isEnabled()
                && request.getName().equals(AuthState.ROOT)
                && request.getRole().equals(AuthState.ROOT)) {
            throw EtcdError.INVALID_AUTH_MANAGEMENT.exception();
        }
        User user = existing(writer, request.getName());
        if (!user.getRolesList().contains(request.getRole())) {
            throw EtcdError.ROLE_NOT_GRANTED.exception();
        }
        writer.put(without(user, request.getRole()));
        writer.end();
    }

    /** The user without one of the roles. */
    static User without(User user, String role) {
        List<String> rest =
                user.getRolesList().stream().filter(other -> !other.equals(role)).toList();
        return user.toBuilder().clearRoles().addAllRoles(rest).build();
    }

    static User existing(AuthWriter writer, String name) {
        User user = writer.user(name);
        if (user == null) {
            throw EtcdError.USER_NOT_FOUND.exception();
        }
        return user;
    }

    private static ByteString decoded(String hash) {
        try {
            return ByteString.copyFrom(Base64.getDecoder().decode(hash));
        } catch (IllegalArgumentException e) {
            throw EtcdError.AUTH_FAILED.exception();
        }
    }
}
