package io.metastore.grpc;

import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.api.etcdserverpb.AuthDisableResponse;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthEnableResponse;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleAddResponse;
import io.metastore.api.etcdserverpb.AuthRoleDeleteRequest;
import io.metastore.api.etcdserverpb.AuthRoleDeleteResponse;
import io.metastore.api.etcdserverpb.AuthRoleGetRequest;
import io.metastore.api.etcdserverpb.AuthRoleGetResponse;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.metastore.api.etcdserverpb.AuthRoleListRequest;
import io.metastore.api.etcdserverpb.AuthRoleListResponse;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthStatusResponse;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserAddResponse;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordResponse;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteResponse;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.api.etcdserverpb.AuthUserGetResponse;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.AuthUserListResponse;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleResponse;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.AuthenticateResponse;
import io.metastore.node.Tenant;
import io.metastore.node.auth.AuthService;
import io.metastore.node.auth.SignIn;
import io.quarkus.grpc.GrpcService;

/** {@code etcdserverpb.Auth}. Event loop. */
@GrpcService
public final class AuthGrpcService extends AuthGrpc.AuthImplBase {
    private final Calls calls;
    private final AuthService users;
    private final SignIn signIn;

    AuthGrpcService(Calls calls, Tenant tenant) {
        this.calls = calls;
        users = tenant.authentication().service();
        signIn = tenant.authentication().signIn();
    }

    /** As in etcd, a token that the client sends with this call does not count. */
    @Override
    public void authenticate(
            AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
        Calls.answer(
                observer,
                () ->
                        calls.client()
                                .callAnonymously(caller -> signIn.authenticate(request, caller)));
    }

    @Override
    public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> observer) {
        calls.unary(request, observer, users::enable);
    }

    @Override
    public void authDisable(
            AuthDisableRequest request, StreamObserver<AuthDisableResponse> observer) {
        calls.unary(request, observer, users::disable);
    }

    @Override
    public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> observer) {
        calls.unary(request, observer, users::status);
    }

    @Override
    public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> observer) {
        calls.unary(request, observer, users::userAdd);
    }

    @Override
    public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> observer) {
        calls.unary(request, observer, users::userGet);
    }

    @Override
    public void userList(
            AuthUserListRequest request, StreamObserver<AuthUserListResponse> observer) {
        calls.unary(request, observer, users::userList);
    }

    @Override
    public void userDelete(
            AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> observer) {
        calls.unary(request, observer, users::userDelete);
    }

    @Override
    public void userChangePassword(
            AuthUserChangePasswordRequest request,
            StreamObserver<AuthUserChangePasswordResponse> observer) {
        calls.unary(request, observer, users::userChangePassword);
    }

    @Override
    public void userGrantRole(
            AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> observer) {
        calls.unary(request, observer, users::userGrantRole);
    }

    @Override
    public void userRevokeRole(
            AuthUserRevokeRoleRequest request,
            StreamObserver<AuthUserRevokeRoleResponse> observer) {
        calls.unary(request, observer, users::userRevokeRole);
    }

    @Override
    public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> observer) {
        calls.unary(request, observer, users::roleAdd);
    }

    @Override
    public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> observer) {
        calls.unary(request, observer, users::roleGet);
    }

    @Override
    public void roleList(
            AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> observer) {
        calls.unary(request, observer, users::roleList);
    }

    @Override
    public void roleDelete(
            AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> observer) {
        calls.unary(request, observer, users::roleDelete);
    }

    @Override
    public void roleGrantPermission(
            AuthRoleGrantPermissionRequest request,
            StreamObserver<AuthRoleGrantPermissionResponse> observer) {
        calls.unary(request, observer, users::roleGrantPermission);
    }

    @Override
    public void roleRevokePermission(
            AuthRoleRevokePermissionRequest request,
            StreamObserver<AuthRoleRevokePermissionResponse> observer) {
        calls.unary(request, observer, users::roleRevokePermission);
    }
}
