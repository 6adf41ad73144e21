package io.metastore.apply;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.AuthDisableResponse;
import io.metastore.api.etcdserverpb.AuthEnableResponse;
import io.metastore.api.etcdserverpb.AuthRoleAddResponse;
import io.metastore.api.etcdserverpb.AuthRoleDeleteResponse;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.metastore.api.etcdserverpb.AuthUserAddResponse;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordResponse;
import io.metastore.api.etcdserverpb.AuthUserDeleteResponse;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.auth.AuthStore;
import io.metastore.auth.AuthWriter;
import io.metastore.auth.RoleChanges;
import io.metastore.auth.UserChanges;
import io.metastore.command.Command;

/** Applies commands that change users, roles, or whether clients must sign in. */
final class AuthApplier {
    private AuthApplier() {}

    static Message apply(ApplyContext context, AuthStore store, Command command) {
        AuthWriter writer = store.write(context.batch());
        ResponseHeader header = context.header(context.begin().revision());
        switch (command.getRequestCase()) {
            case AUTH_ENABLE -> writer.enable();
            case AUTH_DISABLE -> writer.disable();
            case AUTH_TOKEN_KEY -> writer.offerTokenKey(command.getAuthTokenKey().getKey());
            case AUTH_TOKEN_USE -> writer.useToken(command.getAuthTokenUse());
            case AUTH_USER_ADD -> UserChanges.add(writer, command.getAuthUserAdd());
            case AUTH_USER_DELETE -> UserChanges.delete(writer, command.getAuthUserDelete());
            case AUTH_USER_CHANGE_PASSWORD ->
                    UserChanges.changePassword(writer, command.getAuthUserChangePassword());
            case AUTH_USER_GRANT_ROLE ->
                    UserChanges.grantRole(writer, command.getAuthUserGrantRole());
            case AUTH_USER_REVOKE_ROLE ->
                    UserChanges.revokeRole(writer, command.getAuthUserRevokeRole());
            case AUTH_ROLE_ADD -> RoleChanges.add(writer, command.getAuthRoleAdd());
            case AUTH_ROLE_DELETE -> RoleChanges.delete(writer, command.getAuthRoleDelete());
            case AUTH_ROLE_GRANT_PERMISSION ->
                    RoleChanges.grant(writer, command.getAuthRoleGrantPermission());
            case AUTH_ROLE_REVOKE_PERMISSION ->
                    RoleChanges.revoke(writer, command.getAuthRoleRevokePermission());
            default -> throw new IllegalStateException("not about users: " + kind(command));
        }
        return response(command, header);
    }

    private static Message response(Command command, ResponseHeader header) {
        return switch (command.getRequestCase()) {
            case AUTH_ENABLE -> AuthEnableResponse.newBuilder().setHeader(header).build();
            case AUTH_DISABLE -> AuthDisableResponse.newBuilder().setHeader(header).build();
            case AUTH_USER_ADD -> AuthUserAddResponse.newBuilder().setHeader(header).build();
            case AUTH_USER_DELETE -> AuthUserDeleteResponse.newBuilder().setHeader(header).build();
            case AUTH_USER_CHANGE_PASSWORD ->
                    AuthUserChangePasswordResponse.newBuilder().setHeader(header).build();
            case AUTH_USER_GRANT_ROLE ->
                    AuthUserGrantRoleResponse.newBuilder().setHeader(header).build();
            case AUTH_USER_REVOKE_ROLE ->
                    AuthUserRevokeRoleResponse.newBuilder().setHeader(header).build();
            case AUTH_ROLE_ADD -> AuthRoleAddResponse.newBuilder().setHeader(header).build();
            case AUTH_ROLE_DELETE -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build();
            case AUTH_ROLE_GRANT_PERMISSION ->
                    AuthRoleGrantPermissionResponse.newBuilder().setHeader(header).build();
            case AUTH_ROLE_REVOKE_PERMISSION ->
                    AuthRoleRevokePermissionResponse.newBuilder().setHeader(header).build();
            default -> header;
        };
    }

    /** Commands about users must not be shown, because they contain the hashes of passwords. */
    private static String kind(Command command) {
        return command.getRequestCase().name();
    }
}
