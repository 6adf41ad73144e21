package io.metastore.peer;

import static io.metastore.peer.TestPeers.CLUSTER;
import static io.metastore.peer.TestPeers.ECHO;
import static io.metastore.peer.TestPeers.ONE;
import static io.metastore.peer.TestPeers.OPEN;
import static io.metastore.peer.TestPeers.TWO;
import static io.metastore.peer.TestPeers.answer;
import static io.metastore.peer.TestPeers.failure;
import static io.metastore.peer.TestPeers.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Struct;
import io.metastore.Eventually;
import io.metastore.Ports;
import io.metastore.address.PeerAddress;
import io.metastore.tls.AllowedNames;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import io.metastore.tls.member.Certificates;
import io.metastore.tls.member.RejectionLog;
import io.metastore.tls.member.TestTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Logger;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that show each other certificates. */
@Tag("slow")
final class SecureTransportTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir private Path directory;
    private final int port = Ports.next();
    private final CertificateAuthority authority =
            CertificateAuthority.create("peers", DAY, Clock.systemUTC());
    private Certificates certificates;
    private PeerListener two;

    @BeforeEach
    void listen() throws IOException {
        certificates = certificates("two", authority);
        var handlers =
                new RequestHandlers()
                        .on(ECHO, (sender, text, answer) -> answer.send(text))
                        .on(OPEN, (sender, text, answer) -> answer.send(text));
        two =
                new PeerListener(
                        settings(TWO, Optional.of(certificates)),
                        PeerLimits.NONE,
                        id -> id == ONE,
                        handlers,
                        OriginCheck.OFF);
        two.open(TestPeers.at(port), true);
    }

    @AfterEach
    void close() {
        two.close();
        certificates.close();
    }

    /** Trusts the authority of the cluster, whoever has issued its own certificate. */
    private Certificates certificates(String name, CertificateAuthority issuer) throws IOException {
        Path root = directory.resolve("ca.crt");
        PemFiles.write(root, authority.identity().chain());
        return certificates(name, issuer, TrustSettings.in(root));
    }

    private Certificates certificates(String name, CertificateAuthority issuer, TrustSettings trust)
            throws IOException {
        var files =
                new KeyFiles(directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
        var profile = new CertificateProfile(name, List.of("127.0.0.1"), true, DAY);
        PemFiles.write(files, issuer.issue(profile), true);
        return Certificates.open("peers", TestTls.of(files, trust));
    }

    private static PeerSettings settings(long memberId, Optional<Certificates> certificates) {
        return new PeerSettings(
                new PeerIdentity(CLUSTER, memberId),
                PeerLevels.NONE,
                certificates,
                120_000,
                60_000,
                PeerTraffic.NONE);
    }

    private PeerTransport transport(Optional<Certificates> own, String host, boolean secure) {
        var address = new PeerAddress(host, port, secure);
        return new PeerTransport(settings(ONE, own), id -> List.of(address), Runnable::run);
    }

    @Test
    void members_of_one_authority_understand_each_other() throws IOException {
        try (Certificates own = certificates("one", authority);
                PeerTransport one = transport(Optional.of(own), "127.0.0.1", true)) {
            assertThat(answer(one, "hello")).isEqualTo("hello");
        }
    }

    /** As with --peer-auto-tls. */
    @Test
    void members_without_a_common_authority_can_still_encrypt() throws IOException {
        var anybody =
                new TrustSettings(
                        Optional.empty(), Optional.empty(), AllowedNames.ALL, false, true);
        var another = CertificateAuthority.create("another", DAY, Clock.systemUTC());
        int free = Ports.next();
        var handlers = new RequestHandlers().on(ECHO, (sender, text, answer) -> answer.send(text));
        try (Certificates theirs = certificates("auto-two", authority, anybody);
                Certificates own = certificates("auto-one", another, anybody);
                PeerListener listener =
                        new PeerListener(
                                settings(TWO, Optional.of(theirs)),
                                PeerLimits.NONE,
                                id -> true,
                                handlers,
                                OriginCheck.OFF);
                PeerTransport one =
                        new PeerTransport(
                                settings(ONE, Optional.of(own)),
                                id -> List.of(new PeerAddress("127.0.0.1", free, true)),
                                Runnable::run)) {
            listener.open(TestPeers.at(free), true);
            assertThat(answer(one, "hello")).isEqualTo("hello");
        }
    }

    @Test
    void the_certificate_must_be_for_the_host() throws IOException {
        try (Certificates own = certificates("one", authority);
                PeerTransport one = transport(Optional.of(own), "localhost", true)) {
            Eventually.until(
                    "a failure that names the host",
                    () -> failure(send(one, ECHO, "hello")).getMessage().contains("localhost"));
        }
    }

    @Test
    void an_address_is_the_same_with_and_without_the_brackets_of_a_url() {
        assertThat(new PeerAddress("[::1]", 2380, true))
                .isEqualTo(new PeerAddress("::1", 2380, true))
                .hasToString("https://[::1]:2380");
    }

    /** They claim to be a member, and know the name of the cluster. */
    @Test
    void who_has_no_valid_certificate_gets_nothing() throws IOException {
        var other = CertificateAuthority.create("others", DAY, Clock.systemUTC());
        try (Certificates foreign = certificates("x", other);
                PeerTransport stranger = transport(Optional.of(foreign), "127.0.0.1", true);
                PeerTransport plain = transport(Optional.empty(), "127.0.0.1", false);
                PeerTransport without = transport(Optional.empty(), "127.0.0.1", true)) {
            for (PeerTransport transport : List.of(stranger, plain, without)) {
                assertThat(failure(send(transport, ECHO, "x")).hadNoEffect()).isTrue();
                assertThat(failure(send(transport, OPEN, "x")).hadNoEffect()).isTrue();
            }
        }
    }

    @Test
    @Tag("real-time")
    void the_log_says_why_a_certificate_is_refused() throws IOException {
        var lines = new ConcurrentLinkedQueue<String>();
        Logger log = Logger.getLogger(RejectionLog.class.getName());
        log.setFilter(line -> lines.add(String.valueOf(line.getParameters()[0])));
        var other = CertificateAuthority.create("others", DAY, Clock.systemUTC());
        try (Certificates foreign = certificates("x", other);
                PeerTransport stranger = transport(Optional.of(foreign), "127.0.0.1", true)) {
            assertThat(failure(send(stranger, ECHO, "x")).hadNoEffect()).isTrue();

            Eventually.until(
                    "a line", () -> lines.toString().contains("Empty client certificate chain"));
        } finally {
            log.setFilter(null);
        }
    }

    /** Otherwise, one connection could keep the threads for handshakes busy. */
    @Test
    void a_connection_has_one_handshake() throws IOException {
        certificates("one", authority).close();
        try (SSLSocket one = connection()) {
            one.startHandshake();

            assertThatThrownBy(() -> one.getInputStream().read())
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    /** Tries again, because a busy machine can take longer than a member waits. */
    private SSLSocket connection() {
        var connected = new AtomicReference<SSLSocket>();
        Eventually.until(
                "a connection",
                () -> {
                    try {
                        connected.set(introduced("one"));
                        return true;
                    } catch (IOException e) {
                        return false;
                    }
                });
        return connected.get();
    }

    /** With a version of TLS that allows further handshakes. */
    private SSLSocket introduced(String name) throws IOException {
        var context =
                (JdkSslContext)
                        SslContextBuilder.forClient()
                                .trustManager(directory.resolve("ca.crt").toFile())
                                .keyManager(
                                        directory.resolve(name + ".crt").toFile(),
                                        directory.resolve(name + ".key").toFile())
                                .build();
        SSLSocketFactory sockets = context.context().getSocketFactory();
        var socket = (SSLSocket) sockets.createSocket("127.0.0.1", port);
        socket.setSoTimeout(TestPeers.SILENCE_MILLIS);
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        Struct hello = Handshake.of(TestPeers.settings(CLUSTER, ONE), TWO).encode();
        ByteBuf frame = Frame.encode(UnpooledByteBufAllocator.DEFAULT, Frame.HANDSHAKE, 0, hello);
        socket.getOutputStream().write(ByteBufUtil.getBytes(frame));
        frame.release();
        var answers = new DataInputStream(socket.getInputStream());
        answers.readFully(new byte[answers.readInt()]);
        return socket;
    }
}
