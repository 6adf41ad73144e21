package io.metastore.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.command.TenantHistory;
import io.metastore.command.TenantRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which tenant a host name and a certificate lead to. */
class TenantChoiceTest {
    private static final Register REGISTER =
            Stream.of(
                            tenant(1, "", "own"),
                            tenant(2, "password.test", ""),
                            tenant(3, "both.test", "both"),
                            tenant(4, "", "shared"),
                            tenant(5, "shared.test", "shared"),
                            tenant(6, "twin1.test", "twins"),
                            tenant(7, "twin2.test", "twins"),
                            tenant(8, "former.test", "former"))
                    .reduce(
                            new Register(Map.of(), TenantHistory.getDefaultInstance()),
                            (register, tenant) -> register.with(tenant.getNumber(), tenant),
                            (first, second) -> second)
                    .with(8, null);

    private static TenantRecord tenant(int number, String host, String authority) {
        var tenant =
                TenantRecord.newBuilder()
                        .setNumber(number)
                        .setName("t" + number)
                        .addAllHosts(words(host));
        words(authority)
                .forEach(
                        key ->
                                tenant.addAuthoritiesBuilder()
                                        .setKeyDigest(ByteString.copyFromUtf8(key)));
        return tenant.build();
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # issuers, host names, tenant
                    cluster, member.test, 0
                    cluster, unknown.test, 0
                    cluster, password.test, 2
                    cluster, both.test, -1
                    cluster, former.test, -1
                    cluster, unknown.test password.test, -1
                    '', member.test, -1
                    '', unknown.test, -1
                    '', password.test, 2
                    '', both.test, -1
                    own, '', 1
                    own, member.test, 1
                    own, unknown.test, -1
                    own, both.test, -1
                    own, password.test, 2
                    own both, member.test, 1
                    own shared, member.test, -1
                    both, member.test, 3
                    both, both.test member.test, 3
                    both, both.test password.test, -1
                    shared, member.test, 4
                    shared, shared.test, 5
                    twins, member.test, -1
                    twins, twin2.test, 7
                    former, member.test, -1
                    former, former.test, -1
                    """)
    void a_client_reaches_one_tenant_or_none(String issuers, String names, int tenant) {
        boolean ofCluster = issuers.equals("cluster");
        Set<ByteString> keys =
                words(ofCluster ? "" : issuers).stream()
                        .map(ByteString::copyFromUtf8)
                        .collect(Collectors.toSet());

        assertThat(
                        new TenantChoice(keys, ofCluster)
                                .among(REGISTER, words(names), "member.test"::equals))
                .isEqualTo(tenant);
    }

    @Test
    void the_name_of_a_tenant_counts_even_if_the_certificate_of_the_members_has_it() {
        var client = new TenantChoice(Set.of(), true);

        assertThat(client.among(REGISTER, List.of("password.test"), name -> true)).isEqualTo(2);
        assertThat(client.among(REGISTER, List.of("former.test"), name -> true))
                .isEqualTo(TenantChoice.NONE);
    }
}
