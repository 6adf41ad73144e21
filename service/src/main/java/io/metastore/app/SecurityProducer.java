package io.metastore.app;

import io.metastore.app.config.NodeConfig;
import io.metastore.grpc.interceptor.CertificateUsers;
import io.metastore.metrics.Meters;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;

/** Makes what protects connections. */
@Singleton
final class SecurityProducer {
    @Produces
    @Singleton
    MemberCertificates certificates(NodeConfig config, Meters meters) {
        var certificates = MemberCertificates.open(config.security());
        certificates.measure(meters, Clock.systemUTC());
        return certificates;
    }

    @Produces
    @Singleton
    CertificateUsers certificateUsers(NodeConfig config) {
        return new CertificateUsers(config.security().certificateUsers());
    }

    void close(@Disposes MemberCertificates certificates) {
        certificates.close();
    }
}
