package io.metastore.tls.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client is 10.0.0.1, which is a.b.example.com. */
final class CertificateOriginTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final CertificateAuthority authority =
            CertificateAuthority.create("peers", DAY, Clock.systemUTC());

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, true",
        "10.0.0.2, false",
        "10.0.0.2 a.b.example.com, true",
        "a.b.example.com, true",
        "c.example.com, false",
        "*.b.example.com, true",
        "*.example.com, true",
        "*.example.org, false",
    })
    void a_certificate_must_name_the_address(String hosts, boolean allowed)
            throws UnknownHostException {
        var profile = new CertificateProfile("m", List.of(hosts.split(" ", -1)), true, DAY);
        var certificate = authority.issue(profile).chain().get(0);

        assertThat(new CertificateOrigin(new OneName()).allows(certificate, address("10.0.0.1")))
                .isEqualTo(allowed);
    }

    private static InetAddress address(String text) throws UnknownHostException {
        return InetAddress.getByName(text);
    }

    private static final class OneName implements CertificateOrigin.Names {
        private static final byte[] ADDRESS = {10, 0, 0, 1};

        @Override
        public List<InetAddress> addresses(String name) {
            return name.equals("a.b.example.com") ? List.of(client()) : List.of();
        }

        @Override
        public String name(InetAddress address) {
            return Arrays.equals(address.getAddress(), ADDRESS)
                    ? "a.b.example.com"
                    : address.getHostAddress();
        }

        private static InetAddress client() {
            try {
                return InetAddress.getByAddress(ADDRESS);
            } catch (UnknownHostException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
