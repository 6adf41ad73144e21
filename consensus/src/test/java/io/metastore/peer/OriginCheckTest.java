package io.metastore.peer;

import static io.metastore.peer.TestPeers.CLUSTER;
import static io.metastore.peer.TestPeers.ECHO;
import static io.metastore.peer.TestPeers.ONE;
import static io.metastore.peer.TestPeers.TWO;
import static io.metastore.peer.TestPeers.answer;
import static io.metastore.peer.TestPeers.failure;
import static io.metastore.peer.TestPeers.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.Ports;
import io.metastore.address.PeerAddress;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import io.metastore.tls.member.Certificates;
import io.metastore.tls.member.TestTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that may only use certificates for their addresses. */
final class OriginCheckTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir private Path directory;
    private final int port = Ports.next();
    private final CertificateAuthority authority =
            CertificateAuthority.create("peers", DAY, Clock.systemUTC());
    private final ExecutorService lookups = Executors.newSingleThreadExecutor();
    private final AtomicInteger rejected = new AtomicInteger();

    private Certificates own;
    private PeerListener listener;

    @BeforeEach
    void listen() throws IOException {
        own = certificates("two", "127.0.0.1");
        var traffic =
                new PeerTraffic() {
                    @Override
                    public void connectionRejected() {
                        rejected.incrementAndGet();
                    }
                };
        listener =
                new PeerListener(
                        settings(TWO, own),
                        PeerLimits.NONE,
                        id -> id == ONE,
                        new RequestHandlers().on(ECHO, (sender, text, answer) -> answer.send(text)),
                        new OriginCheck(lookups, traffic));
        listener.open(TestPeers.at(port), true);
    }

    @AfterEach
    void close() {
        listener.close();
        own.close();
        lookups.shutdownNow();
    }

    @Test
    void a_certificate_for_the_address_is_accepted() throws IOException {
        try (Certificates theirs = certificates("one", "127.0.0.1");
                PeerTransport one = transport(theirs)) {
            assertThat(answer(one, "hello")).isEqualTo("hello");
            assertThat(rejected).hasValue(0);
        }
    }

    @Test
    void a_certificate_for_another_address_is_rejected_and_counted() throws IOException {
        try (Certificates theirs = certificates("one", "10.9.9.9");
                PeerTransport one = transport(theirs)) {
            Eventually.until(
                    "a rejection",
                    () -> failure(send(one, ECHO, "hello")) != null && rejected.get() > 0);
        }
    }

    private PeerTransport transport(Certificates theirs) {
        var address = new PeerAddress("127.0.0.1", port, true);
        return new PeerTransport(settings(ONE, theirs), id -> List.of(address), Runnable::run);
    }

    private static PeerSettings settings(long memberId, Certificates certificates) {
        return new PeerSettings(
                new PeerIdentity(CLUSTER, memberId),
                PeerLevels.NONE,
                Optional.of(certificates),
                120_000,
                60_000,
                PeerTraffic.NONE);
    }

    private Certificates certificates(String name, String host) throws IOException {
        Path root = directory.resolve("ca.crt");
        PemFiles.write(root, authority.identity().chain());
        var files =
                new KeyFiles(directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
        var profile = new CertificateProfile(name, List.of(host), true, DAY);
        PemFiles.write(files, authority.issue(profile), true);
        return Certificates.open("peers", TestTls.of(files, TrustSettings.in(root)));
    }
}
