package io.metastore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens no connection. */
final class ProxySettingTest {
    private static Optional<ProxySetting> of(String address, Map<String, String> variables) {
        return ProxySetting.of(URI.create(address), variables);
    }

    @Test
    void scheme_of_the_store_chooses_the_variable() {
        var both = Map.of("https_proxy", "http://a:b+%40@my_proxy:1/", "HTTP_PROXY", "plain");

        assertThat(of("https://s3.test", both))
                .contains(new ProxySetting("https_proxy", "my_proxy", 1, "a", "b+@"));
        assertThat(of("http://s3.test", both))
                .contains(new ProxySetting("HTTP_PROXY", "plain", 80, "", ""));
        assertThat(of("https://s3.test", Map.of("HTTP_PROXY", "plain"))).isPresent();
        assertThat(of("http://s3.test", Map.of("HTTPS_PROXY", "secure"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "*, s3.test, true",
        "'a, S3.test', s3.test, true",
        ".svc, minio.store.svc, true",
        "*.svc, minio.svc, true",
        "s3.test, bucket.s3.test, true",
        "s3.test, mys3.test, false",
        "s3.test:443, s3.test, true",
        "s3.test:9000, s3.test, false",
        "10.96.0.0/12, 10.111.0.1, true",
        "10.96.0.0/12, 10.112.0.1, false",
        "10.*, 10.0.0.1, true",
        "::1, [::1]:1, true",
        "fd00::/8, [fd00::3], true",
        "'', s3.test, false"
    })
    void no_proxy_has_hosts_domains_and_networks(String list, String host, boolean direct) {
        var variables = Map.of("HTTPS_PROXY", "proxy:1", "NO_PROXY", list);

        assertThat(of("https://" + host, variables).isEmpty()).isEqualTo(direct);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://a:hunter2@p",
                "socks5://a:hunter2@p",
                "http://a:%hunter2@p",
                "http://a:hunter2",
                "p:70000"
            })
    void unusable_proxy_is_refused_without_its_password(String url) {
        assertThatThrownBy(() -> of("https://s3.test", Map.of("HTTPS_PROXY", url)))
                .hasMessageStartingWith("HTTPS_PROXY must be")
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }
}
