package io.metastore.simulation;

import static io.metastore.simulation.Acknowledged.require;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.authpb.Permission;
import io.metastore.api.authpb.UserAddOptions;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Credentials;
import io.metastore.node.access.Origin;
import io.metastore.node.auth.AuthService;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * One client turns authentication on. Then, for one key after the other, it gives a user access,
 * writes as that user, and takes the access away. No member may serve the user that key afterwards.
 */
final class UserRequests implements Supplier<Request<?>> {
    private static final String USER = "user";
    private static final String ROLE = "writer";
    private static final String ROOT = "root";
    private static final Credentials PASSWORD =
            new Credentials(null, new Credentials.Password(USER, "secret"), null);

    private interface Change extends BiFunction<AuthService, Caller, CompletionStage<?>> {}

    private final Cluster cluster;
    private final Acknowledged acknowledged;
    private final Queue<Change> preparations = new ArrayDeque<>(preparations());
    private final Queue<Request<?>> round = new ArrayDeque<>();
    private int rounds;

    UserRequests(Cluster cluster, Acknowledged acknowledged) {
        this.cluster = cluster;
        this.acknowledged = acknowledged;
    }

    private static List<Change> preparations() {
        var root =
                AuthUserAddRequest.newBuilder()
                        .setName(ROOT)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true));
        var user = AuthUserAddRequest.newBuilder().setName(USER).setPassword("secret");
        return List.of(
                (auth, caller) -> auth.userAdd(root.build(), caller),
                (auth, caller) -> auth.userGrantRole(role(ROOT, ROOT), caller),
                (auth, caller) -> auth.userAdd(user.build(), caller),
                (auth, caller) ->
                        auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(ROLE).build(), caller),
                (auth, caller) -> auth.userGrantRole(role(USER, ROLE), caller),
                (auth, caller) -> auth.enable(AuthEnableRequest.getDefaultInstance(), caller));
    }

    private static AuthUserGrantRoleRequest role(String user, String role) {
        return AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build();
    }

    @Override
    public Request<?> get() {
        if (!preparations.isEmpty()) {
            return change("prepare users", preparations.element(), preparations::remove);
        }
        if (round.isEmpty()) {
            return grant(ByteString.copyFromUtf8("users/" + ++rounds));
        }
        return round.remove();
    }

    /** A change whose fate is open ends its round, because it may take effect at any time. */
    private Request<?> change(String name, Change change, Runnable done) {
        return new PlainRequest<Object>(
                name,
                (tenant, caller) ->
                        change.apply(tenant.authentication().service(), caller)
                                .thenApply(answer -> answer),
                (answer, sent) -> done.run(),
                error -> {
                    if (error == EtcdError.USER_EXISTS || error == EtcdError.ROLE_EXISTS) {
                        done.run();
                    }
                });
    }

    private Request<?> grant(ByteString key) {
        var request =
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(ROLE)
                        .setPerm(
                                Permission.newBuilder()
                                        .setKey(key)
                                        .setPermType(Permission.Type.READWRITE))
                        .build();
        return change(
                "grant access",
                (auth, caller) -> auth.roleGrantPermission(request, caller),
                () -> round.addAll(List.of(put(key, true), revoke(key))));
    }

    private Request<?> revoke(ByteString key) {
        var request =
                AuthRoleRevokePermissionRequest.newBuilder().setRole(ROLE).setKey(key).build();
        return change(
                "revoke access",
                (auth, caller) -> auth.roleRevokePermission(request, caller),
                () -> round.addAll(List.of(read(key), put(key, false))));
    }

    private Request<?> put(ByteString key, boolean allowed) {
        ByteString value = ByteString.copyFromUtf8("allowed: " + allowed);
        var request = PutRequest.newBuilder().setKey(key).setValue(value).build();
        return new PlainRequest<PutResponse>(
                "put as a user",
                (tenant, member) ->
                        signIn(tenant, member).thenCompose(user -> tenant.kv().put(request, user)),
                (answer, sent) -> {
                    require(allowed, "a user has written %s without access", key.toStringUtf8());
                    acknowledged.written(key, value, answer.getHeader().getRevision());
                    cluster.scheduler().count("writes of a user");
                },
                error ->
                        acknowledged.refused(
                                key, value, allowed ? error : EtcdError.PERMISSION_DENIED));
    }

    private Request<?> read(ByteString key) {
        var request = RangeRequest.newBuilder().setKey(key).build();
        return new PlainRequest<RangeResponse>(
                "read as a user",
                (tenant, member) ->
                        signIn(tenant, member)
                                .thenCompose(user -> tenant.kv().range(request, user)),
                (answer, sent) ->
                        require(false, "a user has read %s without access", key.toStringUtf8()),
                error -> cluster.scheduler().count("reads of a user refused"));
    }

    private static CompletionStage<Caller> signIn(Tenant tenant, Caller member) {
        return tenant.callers().authenticate(PASSWORD, Origin.UNKNOWN, member.executor());
    }
}
