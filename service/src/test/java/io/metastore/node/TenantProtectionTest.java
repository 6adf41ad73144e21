package io.metastore.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.node.access.Caller;
import io.metastore.node.auth.AuthService;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two changes that are each checked before the other is applied. */
final class TenantProtectionTest {
    private final VirtualMember member = new VirtualMember(new MemoryEngine());
    private final Caller caller = Caller.ofMember(Runnable::run);
    private final Tenant outer = member.node.tenants().all().get(0);
    private final Tenant shop = member.add("shop", limits -> {});

    @BeforeEach
    void closeDefault() {
        addRoot(users(outer));
        addRoot(users(shop));
        member.await(enable(outer));
    }

    @Test
    void authentication_is_turned_on_again_if_a_tenant_was_protected_meanwhile() {
        var protecting = enable(shop);
        var opening = disable(outer);

        assertThatThrownBy(() -> member.await(opening)).hasMessageContaining("certificates: shop");
        assertThat(protecting.toCompletableFuture()).isDone();
        assertThat(shop.hasAuthentication()).isTrue();
        assertThat(outer.hasAuthentication()).isTrue();
    }

    @Test
    void protecting_a_tenant_fails_if_authentication_was_turned_off_meanwhile() {
        var _ = disable(outer);
        var protecting = enable(shop);

        assertThatThrownBy(() -> member.await(protecting))
                .hasMessageContaining("does not protect this tenant");
    }

    private CompletionStage<?> enable(Tenant tenant) {
        return users(tenant).enable(AuthEnableRequest.getDefaultInstance(), caller);
    }

    private CompletionStage<?> disable(Tenant tenant) {
        return users(tenant).disable(AuthDisableRequest.getDefaultInstance(), caller);
    }

    private void addRoot(AuthService users) {
        var user = AuthUserAddRequest.newBuilder().setName("root");
        user.getOptionsBuilder().setNoPassword(true);
        var grant = AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root");
        member.await(users.userAdd(user.build(), caller));
        member.await(
                users.roleAdd(AuthRoleAddRequest.newBuilder().setName("root").build(), caller));
        member.await(users.userGrantRole(grant.build(), caller));
    }

    private static AuthService users(Tenant tenant) {
        return tenant.authentication().service();
    }
}
