package io.metastore.tls.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.tls.DatedTrust;
import io.metastore.api.tls.ResumedSessionCheck;
import io.metastore.tls.AuthorityIndex;
import io.metastore.tls.Expiry;
import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import io.metastore.tls.issue.PemFiles;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No new connection is trusted outside the dates of any certificate on which it depends. */
@Tag("slow")
final class TrustDatesTest {
    private final Instant start = Instant.now();
    private final Instant soon = start.plus(Duration.ofHours(1));
    private volatile Instant now = start;
    private int files;

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {-1, 3})
    void an_authority_that_has_ended_or_not_begun_vouches_for_nobody(int endDays) throws Exception {
        Identity current = Draft.authority("current").bySelf();
        Identity other =
                Draft.authority("other").until(start.plus(Duration.ofDays(endDays))).bySelf();
        Identity stranger = leaf().by(other);
        try (var member = open(leaf().by(current), current, other);
                var peer = open(stranger, current)) {
            connect(member, member, "TLSv1.3");

            assertThatThrownBy(() -> connect(peer, member, "TLSv1.3"))
                    .hasMessageContaining("CN=other is valid only");
            assertThatThrownBy(() -> connect(member, peer, "TLSv1.3"))
                    .hasMessageContaining("CN=other is valid only");
            assertThat(new AuthorityIndex(other.chain()).issuersOf(stranger.chain())).isEmpty();
            assertThat(member.state().problem()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TLSv1.2, root",
        "TLSv1.3, root",
        "TLSv1.2, middle",
        "TLSv1.3, middle",
        "TLSv1.2, leaf",
        "TLSv1.3, leaf"
    })
    void no_session_outlives_a_certificate(String version, String ending) throws Exception {
        Instant later = start.plus(Duration.ofDays(1));
        Identity root =
                Draft.authority("root").until(ending.equals("root") ? soon : later).bySelf();
        Identity middle =
                Draft.authority("middle").until(ending.equals("middle") ? soon : later).by(root);
        Identity own =
                new Draft("peer", root.chain())
                        .hosts("127.0.0.1")
                        .until(ending.equals("leaf") ? soon : later)
                        .by(middle);
        Identity sound = Draft.authority("sound").bySelf();
        try (var member = open(leaf().by(sound), root);
                var peer = open(own, sound)) {
            connect(peer, member, version);
            connect(member, peer, version);

            now = soon.plusSeconds(1);

            assertThatThrownBy(() -> connect(peer, member, version))
                    .isInstanceOf(SSLException.class);
            assertThatThrownBy(() -> connect(member, peer, version))
                    .isInstanceOf(SSLException.class);
        }
    }

    @Test
    void the_first_end_of_an_authority_is_known_unless_it_has_been_renewed() throws Exception {
        Draft renewed = Draft.authority("renewed");
        Identity old = renewed.until(start.minusSeconds(60)).bySelf();
        Identity next = renewed.until(start.plus(Duration.ofDays(1))).bySelf();
        try (var member =
                open(leaf().by(old), old, next, Draft.authority("ending").until(soon).bySelf())) {
            connect(member, member, "TLSv1.3");

            Expiry first = member.authorityExpiry().orElseThrow();
            assertThat(first.warning(start).orElseThrow()).contains("CN=ending expires");
            assertThat(Expiry.daysLeft(soon.plusSeconds(5), first.date())).isEqualTo(-1);
        }
    }

    @Test
    void a_client_of_grpc_resumes_no_session_after_the_end_of_its_authority() throws Exception {
        Identity root = Draft.authority("root").until(soon).bySelf();
        Identity own = leaf().by(root);
        var trust = new DatedTrust(root.chain(), () -> now);
        SslContext context =
                GrpcSslContexts.configure(
                                SslContextBuilder.forClient().trustManager(trust), SslProvider.JDK)
                        .build();
        Server server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .sslContext(
                                GrpcSslContexts.configure(
                                                SslContextBuilder.forServer(own.keyManager()),
                                                SslProvider.JDK)
                                        .build())
                        .build()
                        .start();
        try {
            var channel =
                    NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                            .sslContext(context);
            assertThatCall(channel).hasMessageContaining("UNIMPLEMENTED");
            now = soon.plusSeconds(1);
            assertThatCall(channel).as("Java alone resumes").hasMessageContaining("UNIMPLEMENTED");

            channel.addTransportFilter(new ResumedSessionCheck(trust::checkChain));

            assertThatCall(channel).hasMessageContainingAll("UNAVAILABLE", "CN=root is valid only");
            assertThatCall(channel).hasStackTraceContaining("CN=root is valid only");
        } finally {
            server.shutdownNow();
        }
    }

    private static AbstractThrowableAssert<?, ?> assertThatCall(NettyChannelBuilder builder) {
        ManagedChannel channel = builder.build();
        try {
            return assertThatThrownBy(
                    () -> KVGrpc.newBlockingStub(channel).range(RangeRequest.getDefaultInstance()));
        } finally {
            channel.shutdownNow();
        }
    }

    private static Draft leaf() throws Exception {
        return new Draft("member", List.of()).hosts("127.0.0.1");
    }

    private Certificates open(Identity own, Identity... trusted) throws Exception {
        files++;
        var keys =
                new KeyFiles(directory.resolve(files + ".crt"), directory.resolve(files + ".key"));
        PemFiles.write(keys, own, true);
        Path authorities = directory.resolve(files + "-ca.crt");
        PemFiles.write(authorities, Stream.of(trusted).map(Identity::certificate).toList());
        InstantSource clock = () -> now;
        return new Certificates(
                "peers",
                TestTls.of(keys, TrustSettings.in(authorities)),
                clock.withZone(ZoneOffset.UTC));
    }

    /** Goes on beyond the handshake, so that the client gets the ticket of its session. */
    private static void connect(Certificates from, Certificates to, String version)
            throws SSLException {
        SSLEngine client = from.clientEngine("127.0.0.1", 2380);
        client.setEnabledProtocols(new String[] {version});
        SSLEngine server = to.serverEngine();
        ByteBuffer there = ByteBuffer.allocate(1 << 16);
        ByteBuffer back = ByteBuffer.allocate(1 << 16);
        for (int round = 0; round < 30; round++) {
            step(client, back, there);
            step(server, there, back);
        }
        assertThat(server.getSession().getPeerCertificates()).isNotEmpty();
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
        in.compact();
        Optional.ofNullable(engine.getDelegatedTask()).ifPresent(Runnable::run);
    }
}
