package io.metastore.simulation.careless;

import com.google.protobuf.ByteString;
import io.metastore.api.authpb.UserAddOptions;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.node.Node;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Origin;
import io.metastore.node.auth.AuthService;
import io.metastore.node.runtime.Stages;
import io.metastore.node.tenancy.TenantService;
import io.metastore.node.tenancy.TenantTrust;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * What the clients of a member see, as a set of facts: keys, users, tenants and the need to sign
 * in. Writes only add facts.
 */
final class Content {
    static final String CLOSED = "strangers are refused";

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final RangeRequest ALL_KEYS =
            RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();

    private Content() {}

    /**
     * Empty unless the member is ready: as for {@code /readyz}, it must answer a linearizable read.
     */
    static Optional<Set<String>> read(Machine member) {
        return member.serves() ? member.ask(Content::facts) : Optional.empty();
    }

    private static CompletionStage<Set<String>> facts(Node node, Caller caller) {
        Set<String> facts = new TreeSet<>();
        Tenant own = node.tenant();
        return keys(own, caller, facts)
                .thenCompose(
                        done ->
                                Stages.ofEach(
                                        List.copyOf(node.tenants().added()),
                                        tenant -> keys(tenant, caller, facts)))
                .thenCompose(
                        done ->
                                own.authentication()
                                        .service()
                                        .userList(AuthUserListRequest.getDefaultInstance(), caller))
                .thenAccept(
                        users -> users.getUsersList().forEach(user -> facts.add("user " + user)))
                .thenCompose(
                        done ->
                                own.kv()
                                        .range(
                                                ALL_KEYS,
                                                own.callers()
                                                        .anonymous(
                                                                Origin.UNKNOWN, caller.executor()))
                                        .handle(
                                                (keys, refusal) ->
                                                        refusal != null
                                                                && own.hasAuthentication()
                                                                && facts.add(CLOSED)))
                .thenApply(done -> facts);
    }

    private static CompletionStage<Boolean> keys(Tenant tenant, Caller caller, Set<String> facts) {
        return tenant.kv()
                .range(ALL_KEYS, caller)
                .thenApply(
                        range -> {
                            range.getKvsList()
                                    .forEach(
                                            key ->
                                                    facts.add(
                                                            key(
                                                                    tenant,
                                                                    key.getKey(),
                                                                    key.getModRevision())));
                            return !tenant.isDefault() && facts.add("tenant " + tenant.name());
                        });
    }

    private static String key(Tenant tenant, ByteString key, long revision) {
        return "%s/%s@%d".formatted(tenant.name(), key.toStringUtf8(), revision);
    }

    /** Each write returns the fact that it has added, if it was acknowledged. */
    static Optional<String> put(Machine member, Tenant tenant, String name) {
        var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(name)).build();
        return member.ask((node, caller) -> tenant.kv().put(request, caller))
                .map(put -> key(tenant, request.getKey(), put.getHeader().getRevision()));
    }

    static Optional<String> addUser(Machine member, String name) {
        var request =
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build();
        return member.ask(
                        (node, caller) ->
                                node.tenant().authentication().service().userAdd(request, caller))
                .map(added -> "user " + name);
    }

    static Optional<String> addTenant(Machine member, String name) {
        var request = AddTenantRequest.newBuilder().setName(name).build();
        return member.ask(
                        (node, caller) ->
                                new TenantService(
                                                node,
                                                new TenantTrust(
                                                        node,
                                                        Optional.empty(),
                                                        Optional.empty(),
                                                        List.of()))
                                        .add(request, caller))
                .map(added -> "tenant " + name);
    }

    static Optional<String> close(Machine member) {
        var _ = addUser(member, "root");
        var role = AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build();
        return member.ask(
                        (node, caller) -> {
                            AuthService users = node.tenant().authentication().service();
                            return users.userGrantRole(role, caller)
                                    .thenCompose(
                                            done ->
                                                    users.enable(
                                                            AuthEnableRequest.getDefaultInstance(),
                                                            caller));
                        })
                .map(enabled -> CLOSED);
    }
}
