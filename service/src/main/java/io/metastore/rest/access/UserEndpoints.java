package io.metastore.rest.access;

import io.metastore.api.authpb.User;
import io.metastore.api.authpb.UserAddOptions;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.metastore.input.JsonInput;
import io.metastore.node.auth.AuthService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Parameters;
import io.metastore.rest.exchange.Reply;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** The paths below {@code /api/v1/users}. Event loop. */
final class UserEndpoints {
    private final AuthService service;

    UserEndpoints(AuthService service) {
        this.service = service;
    }

    CompletionStage<Reply> list(Call call) {
        String role = Objects.requireNonNullElse(call.parameters().text("role"), "");
        return service.userPage(NamedJson.pageRequest(call), role, call.caller())
                .thenApply(
                        page ->
                                NamedJson.page(
                                        page,
                                        User::getName,
                                        user ->
                                                NamedJson.user(
                                                        user.getName().toStringUtf8(),
                                                        user.getRolesList())));
    }

    CompletionStage<Reply> get(Call call) {
        return show(call, NamedJson.OK, NamedJson.name(call));
    }

    private CompletionStage<Reply> show(Call call, int status, String name) {
        var request = AuthUserGetRequest.newBuilder().setName(name).build();
        return service.userGet(request, call.caller())
                .thenApply(
                        user ->
                                JsonReply.of(
                                        status,
                                        user.getHeader().getRevision(),
                                        NamedJson.user(name, user.getRolesList())));
    }

    CompletionStage<Reply> add(Call call) {
        return call.json()
                .thenApply(UserEndpoints::addition)
                .thenCompose(
                        request ->
                                service.userAdd(request, call.caller())
                                        .thenCompose(
                                                added ->
                                                        show(
                                                                call,
                                                                NamedJson.CREATED,
                                                                request.getName())));
    }

    /** A user without a password signs in with a certificate. */
    private static AuthUserAddRequest addition(JsonInput input) {
        String password = input.text("password");
        var request =
                AuthUserAddRequest.newBuilder()
                        .setName(input.requiredText("name"))
                        .setPassword(password == null ? "" : password)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(password == null))
                        .build();
        input.end();
        return request;
    }

    CompletionStage<Reply> changePassword(Call call) {
        return call.json()
                .thenApply(input -> only(input, "password"))
                .thenCompose(
                        password ->
                                service.userChangePassword(
                                        AuthUserChangePasswordRequest.newBuilder()
                                                .setName(NamedJson.name(call))
                                                .setPassword(password)
                                                .build(),
                                        call.caller()))
                .thenCompose(changed -> get(call));
    }

    private static String only(JsonInput input, String field) {
        String text = input.requiredText(field);
        input.end();
        return text;
    }

    CompletionStage<Reply> grantRole(Call call) {
        return call.json()
                .thenApply(input -> only(input, "role"))
                .thenCompose(
                        role ->
                                service.userGrantRole(
                                        AuthUserGrantRoleRequest.newBuilder()
                                                .setUser(NamedJson.name(call))
                                                .setRole(role)
                                                .build(),
                                        call.caller()))
                .thenCompose(granted -> get(call));
    }

    CompletionStage<Reply> revokeRole(Call call) {
        String role = call.parameters().text("role");
        if (role == null) {
            throw Parameters.invalid("role", "is missing");
        }
        var request =
                AuthUserRevokeRoleRequest.newBuilder().setName(NamedJson.name(call)).setRole(role);
        return service.userRevokeRole(request.build(), call.caller())
                .thenCompose(revoked -> get(call));
    }

    CompletionStage<Reply> delete(Call call) {
        String name = NamedJson.name(call);
        var request = AuthUserDeleteRequest.newBuilder().setName(name).build();
        return service.userDelete(request, call.caller())
                .thenApply(done -> NamedJson.deleted(done.getHeader().getRevision(), name));
    }
}
