package io.metastore.tls;

import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;

/** A side of a connection that the extended key usage of a certificate can allow. */
enum Purpose {
    SERVER("1.3.6.1.5.5.7.3.1"),
    CLIENT("1.3.6.1.5.5.7.3.2");

    private static final String ANY = "2.5.29.37.0";

    private final String id;

    Purpose(String id) {
        this.id = id;
    }

    /** A certificate that names no purpose is for all. */
    boolean isAllowedBy(X509Certificate certificate) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            return purposes == null || purposes.contains(id) || purposes.contains(ANY);
        } catch (CertificateParsingException malformed) {
            return false;
        }
    }

    void require(X509Certificate certificate) throws CertificateException {
        if (!isAllowedBy(certificate)) {
            throw new CertificateException(
                    "the extended key usage of %s does not include %sAuth"
                            .formatted(
                                    certificate.getSubjectX500Principal(),
                                    name().toLowerCase(Locale.ROOT)));
        }
    }
}
