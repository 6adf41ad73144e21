package io.metastore.grpc.interceptor;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.tls.Handshake;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import io.metastore.tls.member.Certificates;
import io.metastore.tls.member.TestTls;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class PresentedTest {
    private static final Metadata.Key<String> FROM_GATEWAY =
            Metadata.Key.of("grpcgateway-accept", Metadata.ASCII_STRING_MARSHALLER);

    @TempDir private Path directory;

    private SSLSession session;

    @BeforeEach
    void connect() throws Exception {
        Duration day = Duration.ofDays(1);
        var authority = CertificateAuthority.create("CA", day, Clock.systemUTC());
        var files = new KeyFiles(directory.resolve("alice.crt"), directory.resolve("alice.key"));
        var profile = new CertificateProfile("alice", List.of("localhost"), true, day);
        PemFiles.write(files, authority.issue(profile), false);
        Path root = directory.resolve("ca.crt");
        PemFiles.write(root, authority.identity().chain());
        try (var own = Certificates.open("clients", TestTls.of(files, TrustSettings.in(root)))) {
            session = Handshake.between(own.clientEngine("localhost", 1), own.serverEngine());
        }
    }

    private String certificateName(Metadata headers, boolean users) {
        return Presented.with(new SecureCall(session), headers, new CertificateUsers(users))
                .credentials()
                .certificateName();
    }

    @Test
    void a_certificate_names_the_user_if_that_is_wanted() {
        assertThat(certificateName(new Metadata(), true)).isEqualTo("alice");
        assertThat(certificateName(new Metadata(), false)).isNull();
    }

    /** A proxy before the gateway has a certificate of its own. */
    @Test
    void the_gateway_ignores_certificates() {
        var headers = new Metadata();
        headers.put(FROM_GATEWAY, "application/json");

        assertThat(certificateName(headers, true)).isNull();
    }

    private static final class SecureCall extends ServerCall<RangeRequest, RangeResponse> {
        private final SSLSession session;

        SecureCall(SSLSession session) {
            this.session = session;
        }

        @Override
        public Attributes getAttributes() {
            return Attributes.newBuilder().set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session).build();
        }

        @Override
        public MethodDescriptor<RangeRequest, RangeResponse> getMethodDescriptor() {
            return KVGrpc.getRangeMethod();
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(RangeResponse message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
