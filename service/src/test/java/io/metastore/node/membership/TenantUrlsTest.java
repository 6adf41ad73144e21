package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.Member;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TenantUrlsTest {
    @ParameterizedTest
    @CsvSource({
        "true, a.test:443, a.test:443",
        "true, B.test:443, b.test:443",
        "true, a.test, a.test:2379",
        "true, m1:2379, a.test:2379",
        "true, 10.0.0.9:443, a.test:443",
        "true, unreadable.invalid, a.test:2379",
        "true, '', a.test:2379",
        "false, balancer:2379, balancer:2379",
        "false, [::1]:443, [::1]:443",
        "false, 127.0.0.1:2379, m1:2379"
    })
    void the_list_has_the_address_at_which_the_client_reaches_its_tenant(
            boolean hasHosts, String asked, String shown) {
        var member =
                Member.newBuilder()
                        .addClientURLs("https://m1:2379")
                        .addPeerURLs("https://m1:2380")
                        .build();
        List<String> hosts = hasHosts ? List.of("a.test", "b.test") : List.of();

        assertThat(TenantUrls.shown(List.of(member), hosts, asked))
                .containsExactly(Member.newBuilder().addClientURLs("https://" + shown).build());
    }
}
