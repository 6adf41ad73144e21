package io.metastore.operator.certificate;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * A certificate with its private key, both in PEM format.
 *
 * @param key without a password
 */
public record Issued(String certificate, String key) {
    /**
     * Reads the certificate.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public X509Certificate parse() {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(
                                    new ByteArrayInputStream(
                                            certificate.getBytes(StandardCharsets.UTF_8)));
        } catch (CertificateException e) {
            throw new IllegalArgumentException("not a certificate", e);
        }
    }

    /**
     * The DNS names in the certificate.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public List<String> hosts() {
        try {
            Collection<List<?>> names = parse().getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> name.get(0).equals(GeneralName.dNSName))
                            .map(name -> (String) name.get(1))
                            .toList();
        } catch (CertificateException e) {
            throw new IllegalArgumentException("not a certificate", e);
        }
    }

    @Override
    public String toString() {
        return "Issued[" + parse().getSubjectX500Principal() + "]";
    }

    /** Whether the certificate is well formed, and does not expire before that time. */
    public boolean lastsUntil(Instant time) {
        try {
            return parse().getNotAfter().toInstant().isAfter(time);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
