package io.metastore.tls.issue;

import io.metastore.tls.Identity;
import io.metastore.tls.UnusableCertificateException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Issues certificates for the members and clients of a cluster. */
public final class CertificateAuthority {
    private final Identity identity;
    private final Clock clock;

    /**
     * @param identity the certificate and key of the authority
     * @throws UnusableCertificateException if the certificate does not allow to issue others
     */
    public CertificateAuthority(Identity identity, Clock clock) {
        if (identity.certificate().getBasicConstraints() < 0) {
            throw new UnusableCertificateException(
                    "%s is not a certificate authority"
                            .formatted(identity.certificate().getSubjectX500Principal()));
        }
        this.identity = identity;
        this.clock = clock;
    }

    /** Creates a new authority with a self-signed certificate. */
    public static CertificateAuthority create(String commonName, Duration validity, Clock clock) {
        KeyPair keys = Signing.newKeys();
        X509Certificate certificate =
                Signing.bySelf(keys, commonName, clock)
                        .sign(
                                Signing.name(commonName),
                                keys.getPublic(),
                                validity,
                                Extensions.ofAuthority());
        return new CertificateAuthority(
                new Identity(keys.getPrivate(), List.of(certificate)), clock);
    }

    /** The certificate and key of the authority itself. */
    public Identity identity() {
        return identity;
    }

    /** Issues a certificate with a new key. */
    public Identity issue(CertificateProfile profile) {
        KeyPair keys = Signing.newKeys();
        X509Certificate certificate =
                Signing.by(identity, clock)
                        .sign(
                                Signing.name(profile.commonName()),
                                keys.getPublic(),
                                profile.validity(),
                                Extensions.of(profile));
        List<X509Certificate> chain = new ArrayList<>(List.of(certificate));
        if (!isRoot()) {
            chain.addAll(identity.chain());
        }
        return new Identity(keys.getPrivate(), chain);
    }

    /** Those who verify a certificate have the root themselves. */
    private boolean isRoot() {
        X509Certificate own = identity.certificate();
        return own.getSubjectX500Principal().equals(own.getIssuerX500Principal());
    }
}
