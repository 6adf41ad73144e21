package io.metastore.rest.twins;

import static io.metastore.rest.twins.Twins.CALLER;
import static io.metastore.rest.twins.Twins.bytes;
import static io.metastore.rest.twins.Twins.join;

import io.metastore.api.authpb.Permission;
import io.metastore.api.authpb.UserAddOptions;
import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleDeleteRequest;
import io.metastore.api.etcdserverpb.AuthRoleGetRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleListRequest;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.node.auth.AuthService;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Calls for users and roles, while nobody has to sign in. */
final class AccessTwins {
    private static final String USER = "/api/v1/users/alice";
    private static final String ROLE = "/api/v1/roles/app";

    private final Twins twins;
    private final AuthService grpc;

    AccessTwins(Twins twins) {
        this.twins = twins;
        this.grpc = twins.grpc().tenant().authentication().service();
    }

    void compare() throws Exception {
        role();
        user();
        lists();
        revocations();
        authentication();
    }

    /** Both succeed, and leave the same users and roles. */
    private void done(String method, String path, String body, Supplier<CompletionStage<?>> call)
            throws Exception {
        twins.same(
                method,
                path,
                body,
                "/code",
                () -> {
                    join(call.get());
                    return "OK";
                });
    }

    private void role() throws Exception {
        var add = AuthRoleAddRequest.newBuilder().setName("app").build();
        done("POST", "/api/v1/roles", "{'name':'app'}", () -> grpc.roleAdd(add, CALLER));
        var permission =
                Permission.newBuilder()
                        .setPermType(Permission.Type.READ)
                        .setKey(bytes("app/"))
                        .setRangeEnd(bytes("app0"));
        var grant = AuthRoleGrantPermissionRequest.newBuilder().setName("app").setPerm(permission);
        done(
                "POST",
                ROLE + "/permissions",
                "{'type':'read','prefix':'app/'}",
                () -> grpc.roleGrantPermission(grant.build(), CALLER));
        var get = AuthRoleGetRequest.newBuilder().setRole("app").build();
        twins.same(
                "GET",
                ROLE,
                "",
                "/data/permissions",
                () -> join(grpc.roleGet(get, CALLER)).getPerm(0).getKey().toStringUtf8());
    }

    private void user() throws Exception {
        var options = UserAddOptions.newBuilder().setNoPassword(true);
        var add = AuthUserAddRequest.newBuilder().setName("alice").setOptions(options).build();
        done("POST", "/api/v1/users", "{'name':'alice'}", () -> grpc.userAdd(add, CALLER));
        var grant = AuthUserGrantRoleRequest.newBuilder().setUser("alice").setRole("app").build();
        done("POST", USER + "/roles", "{'role':'app'}", () -> grpc.userGrantRole(grant, CALLER));
        var password = AuthUserChangePasswordRequest.newBuilder().setName("alice").setPassword("x");
        done(
                "PUT",
                USER + "/password",
                "{'password':'x'}",
                () -> grpc.userChangePassword(password.build(), CALLER));
        var get = AuthUserGetRequest.newBuilder().setName("alice").build();
        twins.same(
                "GET",
                USER,
                "",
                "/data/roles/0",
                () -> join(grpc.userGet(get, CALLER)).getRoles(0));
    }

    private void lists() throws Exception {
        var users = AuthUserListRequest.getDefaultInstance();
        twins.same(
                "GET",
                "/api/v1/users",
                "",
                "/data/items/0/name",
                () -> join(grpc.userList(users, CALLER)).getUsers(0));
        var roles = AuthRoleListRequest.getDefaultInstance();
        twins.same(
                "GET",
                "/api/v1/roles",
                "",
                "/data/items/0/name",
                () -> join(grpc.roleList(roles, CALLER)).getRoles(0));
    }

    private void revocations() throws Exception {
        var role = AuthUserRevokeRoleRequest.newBuilder().setName("alice").setRole("app").build();
        done("DELETE", USER + "/roles?role=app", "", () -> grpc.userRevokeRole(role, CALLER));
        var permission =
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole("app")
                        .setKey(bytes("app/"))
                        .setRangeEnd(bytes("app0"))
                        .build();
        done(
                "DELETE",
                ROLE + "/permissions?prefix=app/",
                "",
                () -> grpc.roleRevokePermission(permission, CALLER));
        var deletedUser = AuthUserDeleteRequest.newBuilder().setName("alice").build();
        done("DELETE", USER, "", () -> grpc.userDelete(deletedUser, CALLER));
        var deletedRole = AuthRoleDeleteRequest.newBuilder().setRole("app").build();
        done("DELETE", ROLE, "", () -> grpc.roleDelete(deletedRole, CALLER));
    }

    private void authentication() throws Exception {
        var status = AuthStatusRequest.getDefaultInstance();
        twins.same(
                "GET",
                "/api/v1/authentication",
                "",
                "/data/enabled",
                () -> join(grpc.status(status, CALLER)).getEnabled() + "");
        var off = AuthDisableRequest.getDefaultInstance();
        done("PUT", "/api/v1/authentication", "{'enabled':false}", () -> grpc.disable(off, CALLER));
        var signIn = AuthenticateRequest.newBuilder().setName("alice").setPassword("x").build();
        var tokens = twins.grpc().tenant().authentication().signIn();
        twins.same(
                "POST",
                "/api/v1/session",
                "{'name':'alice','password':'x'}",
                "/code",
                () -> join(tokens.authenticate(signIn, CALLER)).getToken());
    }
}
