package io.metastore.rest.access;

import io.metastore.api.authpb.Permission;
import io.metastore.api.authpb.Role;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleDeleteRequest;
import io.metastore.api.etcdserverpb.AuthRoleGetRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.metastore.input.JsonInput;
import io.metastore.input.Range;
import io.metastore.node.auth.AuthService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;

/** The paths below {@code /api/v1/roles}. Event loop. */
final class RoleEndpoints {
    private static final List<String> TYPES = List.of("readwrite", "read", "write");

    private final AuthService service;

    RoleEndpoints(AuthService service) {
        this.service = service;
    }

    CompletionStage<Reply> list(Call call) {
        return service.rolePage(NamedJson.pageRequest(call), call.caller())
                .thenApply(
                        page ->
                                NamedJson.page(
                                        page,
                                        Role::getName,
                                        role ->
                                                NamedJson.role(
                                                        role.getName().toStringUtf8(),
                                                        role.getKeyPermissionList())));
    }

    CompletionStage<Reply> get(Call call) {
        return show(call, NamedJson.OK, NamedJson.name(call));
    }

    private CompletionStage<Reply> show(Call call, int status, String name) {
        var request = AuthRoleGetRequest.newBuilder().setRole(name).build();
        return service.roleGet(request, call.caller())
                .thenApply(
                        role ->
                                JsonReply.of(
                                        status,
                                        role.getHeader().getRevision(),
                                        NamedJson.role(name, role.getPermList())));
    }

    CompletionStage<Reply> add(Call call) {
        return call.json()
                .thenApply(
                        input -> {
                            String name = input.requiredText("name");
                            input.end();
                            return name;
                        })
                .thenCompose(
                        name ->
                                service.roleAdd(
                                                AuthRoleAddRequest.newBuilder()
                                                        .setName(name)
                                                        .build(),
                                                call.caller())
                                        .thenCompose(added -> show(call, NamedJson.CREATED, name)));
    }

    CompletionStage<Reply> grant(Call call) {
        return call.json()
                .thenApply(RoleEndpoints::permission)
                .thenCompose(
                        permission ->
                                service.roleGrantPermission(
                                        AuthRoleGrantPermissionRequest.newBuilder()
                                                .setName(NamedJson.name(call))
                                                .setPerm(permission)
                                                .build(),
                                        call.caller()))
                .thenCompose(granted -> get(call));
    }

    private static Permission permission(JsonInput input) {
        Range range = Range.required(input::bytes);
        String type = input.choice("type", TYPES);
        input.end();
        return Permission.newBuilder()
                .setPermType(Permission.Type.valueOf(type.toUpperCase(Locale.ROOT)))
                .setKey(range.key())
                .setRangeEnd(range.end())
                .build();
    }

    /** Takes back a permission that was granted for exactly these keys. */
    CompletionStage<Reply> revoke(Call call) {
        Range range = Range.required(call.parameters()::bytes);
        return service.roleRevokePermission(
                        AuthRoleRevokePermissionRequest.newBuilder()
                                .setRole(NamedJson.name(call))
                                .setKey(range.key())
                                .setRangeEnd(range.end())
                                .build(),
                        call.caller())
                .thenCompose(revoked -> get(call));
    }

    CompletionStage<Reply> delete(Call call) {
        String name = NamedJson.name(call);
        var request = AuthRoleDeleteRequest.newBuilder().setRole(name).build();
        return service.roleDelete(request, call.caller())
                .thenApply(done -> NamedJson.deleted(done.getHeader().getRevision(), name));
    }
}
