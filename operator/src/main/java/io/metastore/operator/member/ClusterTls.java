package io.metastore.operator.member;

import io.grpc.netty.GrpcSslContexts;
import io.metastore.api.tls.DatedTrust;
import io.metastore.api.tls.ResumedSessionCheck;
import io.netty.handler.ssl.SslContext;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;

/**
 * How to connect to the members of a cluster with TLS.
 *
 * @param host a name in the certificate of every member, because the operator connects to addresses
 */
public record ClusterTls(SslContext context, ResumedSessionCheck resumedSessions, String host) {
    /**
     * Creates a context from texts in PEM format.
     *
     * @throws IllegalArgumentException if one of them cannot be used
     */
    public static ClusterTls of(String authority, String certificate, String key, String host) {
        try {
            DatedTrust trust = DatedTrust.of(stream(authority));
            return new ClusterTls(
                    GrpcSslContexts.forClient()
                            .trustManager(trust)
                            .keyManager(stream(certificate), stream(key))
                            .build(),
                    new ResumedSessionCheck(trust::checkChain),
                    host);
        } catch (SSLException | CertificateException e) {
            throw new IllegalArgumentException("the certificates cannot be used", e);
        }
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
