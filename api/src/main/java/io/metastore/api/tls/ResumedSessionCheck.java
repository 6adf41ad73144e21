package io.metastore.api.tls;

import io.grpc.Attributes;
import io.grpc.ClientTransportFilter;
import io.grpc.Grpc;
import io.grpc.Status;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Verifies the server of each new gRPC connection before its first call. A handshake that resumes a
 * TLS session passes no trust manager, so it would succeed after a certificate has expired. Any
 * thread.
 */
public final class ResumedSessionCheck extends ClientTransportFilter {
    /** Throws unless a chain is trusted now. */
    @FunctionalInterface
    public interface Verifier {
        void verify(X509Certificate[] chain) throws CertificateException;
    }

    private final Verifier verifier;

    public ResumedSessionCheck(Verifier verifier) {
        this.verifier = verifier;
    }

    @Override
    public Attributes transportReady(Attributes transport) {
        SSLSession session = transport.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session != null) {
            try {
                verifier.verify(
                        Stream.of(session.getPeerCertificates())
                                .map(X509Certificate.class::cast)
                                .toArray(X509Certificate[]::new));
            } catch (CertificateException | SSLPeerUnverifiedException e) {
                // The next attempt makes a full handshake, in which the server can show a new
                // certificate.
                session.invalidate();
                throw Status.UNAVAILABLE
                        .withDescription(e.getMessage())
                        .withCause(e)
                        .asRuntimeException();
            }
        }
        return transport;
    }
}
