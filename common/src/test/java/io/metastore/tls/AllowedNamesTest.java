package io.metastore.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AllowedNamesTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final Identity client =
            CertificateAuthority.create("CA", DAY, Clock.systemUTC())
                    .issue(
                            new CertificateProfile(
                                    "alice, the first",
                                    List.of("*.example.com", "db.local", "10.0.0.1", "::1"),
                                    false,
                                    DAY));

    @ParameterizedTest
    @CsvSource({
        "a.example.com, true",
        "A.Example.COM, true",
        "example.com, false",
        "a.b.example.com, false",
        "db.local, true",
        "10.0.0.1, true",
        "10.0.0.2, false",
        "0:0:0:0:0:0:0:1, true",
        "'alice, the first', false"
    })
    void host_names_match_as_in_browsers(String host, boolean allowed) {
        assertThat(new AllowedNames(Set.of(), Set.of(host)).allow(client.certificate()))
                .isEqualTo(allowed);
    }

    @Test
    void common_names_match_exactly() {
        assertThat(names("alice, the first").allow(client.certificate())).isTrue();
        assertThat(names("alice").allow(client.certificate())).isFalse();
    }

    private static AllowedNames names(String name) {
        return new AllowedNames(Set.of(name), Set.of());
    }
}
