package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.prefix;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Dump;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The crash of a quick build. It takes the shared cluster, which keeps its leader and is whole
 * again afterwards. {@link DurabilityIT} also kills leaders, and under load.
 */
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
final class KilledFollowerIT {
    private static final String TENANT = "survivor";
    private static final String PREFIX = "killed-follower/";

    @Test
    void it_returns_with_what_each_tenant_wrote_before_and_meanwhile(Cluster cluster) {
        Member leader = cluster.leader();
        Member victim = cluster.followers().get(0);
        var tenants = new Tenants(leader.administrator());
        tenants.addOpen(TENANT);
        try (Client tenant = leader.connect(TENANT)) {
            leader.client().kv().put(put(PREFIX + "1", "default, before"));
            tenant.kv().put(put(PREFIX + "1", "tenant, before"));
            assertThat(values(victim.client())).containsExactly("default, before");

            victim.kill();
            leader.client().kv().put(put(PREFIX + "2", "default, meanwhile"));
            tenant.kv().put(put(PREFIX + "2", "tenant, meanwhile"));
            cluster.start();

            for (Member member : cluster.members()) {
                assertHas(member.client(), leader.client(), "default");
                try (Client own = member.connect(TENANT)) {
                    assertHas(own, tenant, "tenant");
                }
            }
        } finally {
            tenants.remove(TENANT);
        }
    }

    private static void assertHas(Client member, Client leader, String owner) {
        assertThat(values(member)).containsExactly(owner + ", before", owner + ", meanwhile");
        long revision = member.revision();
        assertThat(Dump.hash(member, revision)).isEqualTo(Dump.hash(leader, revision));
    }

    private static List<String> values(Client client) {
        return Await.answer(() -> client.kv().range(prefix(PREFIX).build())).getKvsList().stream()
                .map(kv -> kv.getValue().toStringUtf8())
                .toList();
    }
}
