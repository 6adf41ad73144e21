package io.metastore.client.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

final class EndpointTest {
    @Test
    void urls_and_plain_addresses_are_accepted() {
        assertThat(Endpoint.parse("https://a.example:1")).isEqualTo(new Endpoint("a.example", 1));
        assertThat(Endpoint.parse("localhost")).isEqualTo(new Endpoint("localhost", 2379));
        assertThat(Endpoint.parse("http://[::1]:1").authority()).isEqualTo("[::1]:1");
        assertThatIllegalArgumentException().isThrownBy(() -> Endpoint.parse("ftp://a"));
    }

    @Test
    void a_name_may_contain_an_underscore() {
        assertThat(Endpoint.parse("https://etcd_a:1")).isEqualTo(new Endpoint("etcd_a", 1));
        assertThat(Endpoint.parse("stack_etcd")).isEqualTo(new Endpoint("stack_etcd", 2379));
        assertThat(Endpoint.parse("stack_etcd").isUnusual()).isTrue();
        assertThat(Endpoint.parse("[::1]:1").isUnusual()).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> Endpoint.parse("10.0.0.256:1"));
    }

    @Test
    void endpoints_must_not_mix_plain_and_secure() {
        assertThat(Endpoint.areSecure(List.of("https://a", "https://b"))).isTrue();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Endpoint.areSecure(List.of("https://a", "http://b")));
    }
}
