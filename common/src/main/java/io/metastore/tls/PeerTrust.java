package io.metastore.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies the certificates of the other side: issued by a trusted authority for this side of a
 * connection, not revoked, and with an allowed name. Any thread.
 */
public final class PeerTrust extends X509ExtendedTrustManager {
    private final Authorities authorities;
    private final List<X509CRL> revocations;
    private final AllowedNames names;
    private final boolean anyServer;

    private PeerTrust(Authorities authorities, List<X509CRL> revocations, TrustSettings settings) {
        this.authorities = authorities;
        this.revocations = List.copyOf(revocations);
        this.names = settings.names();
        this.anyServer = settings.anyServer();
    }

    public static PeerTrust of(TrustSettings settings, FileContents contents) {
        Authorities authorities =
                settings.authorities()
                        .map(file -> PemFile.parse(file, contents.of(file)).certificates())
                        .map(Authorities::new)
                        .orElseGet(Authorities::ofSystem);
        List<X509CRL> revocations =
                settings.revocations()
                        .map(file -> PemFile.revocations(file, contents.of(file)))
                        .orElse(List.of());
        return new PeerTrust(authorities, revocations, settings);
    }

    private void check(X509Certificate[] chain, Purpose purpose) throws CertificateException {
        authorities.verify(List.of(chain));
        purpose.require(chain[0]);
        for (X509Certificate certificate : chain) {
            if (revocations.stream().anyMatch(list -> list.isRevoked(certificate))) {
                throw new CertificateException(
                        "certificate serial %x revoked".formatted(certificate.getSerialNumber()));
            }
        }
        if (!names.allow(chain[0])) {
            throw new CertificateException(
                    "the certificate of %s %s"
                            .formatted(
                                    chain[0].getSubjectX500Principal(),
                                    names.areAll()
                                            ? "is for clients, not for members"
                                            : "has none of the allowed names"));
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        check(chain, Purpose.CLIENT);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        checkServer(chain, engine.getHandshakeSession());
    }

    /** For Java's own HTTP client. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        checkServer(chain, ((SSLSocket) socket).getHandshakeSession());
    }

    private void checkServer(X509Certificate[] chain, SSLSession session)
            throws CertificateException {
        if (!anyServer) {
            check(chain, Purpose.SERVER);
            ServerName.verify(chain[0], Objects.requireNonNullElse(session.getPeerHost(), ""));
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
        throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
        throw unused();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
        throw unused();
    }

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("members accept clients only with engines");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.certificates().toArray(X509Certificate[]::new);
    }
}
