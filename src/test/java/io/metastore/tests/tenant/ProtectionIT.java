package io.metastore.tests.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import io.metastore.tests.releases.Users;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A tenant has a password only while strangers cannot enter it through "default". */
@Tag("real-time")
@OnCluster(members = 1, storages = Storage.MEMORY, products = Product.METASTORE)
final class ProtectionIT {
    private static final String REFUSED = "would not protect this tenant";

    private final Launcher launcher;

    ProtectionIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void a_password_protects_its_tenant_or_is_refused() {
        Member member = launcher.start().member(0);
        var strangers = new Tenants(member.client());
        var shop = Tenants.request("shop").setRootPassword("secret");
        assertThatThrownBy(() -> strangers.add(shop)).hasMessageContaining(REFUSED);
        assertThatThrownBy(() -> strangers.add(Tenants.request("shop").setAwaitsData(true)))
                .hasMessageContaining(REFUSED);
        strangers.addOpen("open");
        assertThatThrownBy(() -> Users.enable(member.client().inTenant("open")))
                .hasMessageContaining(REFUSED);

        Users.enable(member.client());
        Client root = member.client().signedIn(Users.token(member.client(), Users.ROOT));
        new Tenants(root).add(shop);
        var disable = AuthDisableRequest.getDefaultInstance();
        assertThatThrownBy(() -> root.auth().authDisable(disable))
                .hasMessageContaining("without their passwords or certificates: shop.");

        new Tenants(root).remove("shop");
        assertThat(root.auth().authDisable(disable).hasHeader()).isTrue();
    }
}
