package io.metastore.tls.issue;

import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.List;

/**
 * A certificate that a member creates for itself. It encrypts connections, but proves nothing.
 *
 * @param files where it is, and stays for further starts
 * @param hosts host names and IP addresses of the member
 * @param validity how long a new one is valid
 */
public record SelfSignedCertificate(KeyFiles files, List<String> hosts, Duration validity) {
    public SelfSignedCertificate {
        hosts = List.copyOf(hosts);
    }

    /** Creates the certificate, unless there is one that is still valid. */
    public void createIfMissing(Clock clock) throws IOException {
        if (Files.exists(files.key()) && isValid(clock)) {
            return;
        }
        var profile = new CertificateProfile("metastore", hosts, true, validity);
        KeyPair keys = Signing.newKeys();
        X509Certificate certificate =
                Signing.bySelf(keys, profile.commonName(), clock)
                        .sign(
                                Signing.name(profile.commonName()),
                                keys.getPublic(),
                                validity,
                                Extensions.of(profile));
        PemFiles.write(files, new Identity(keys.getPrivate(), List.of(certificate)), true);
    }

    private boolean isValid(Clock clock) throws IOException {
        if (!Files.exists(files.certificate())) {
            return false;
        }
        try (InputStream file = Files.newInputStream(files.certificate())) {
            var certificate =
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509").generateCertificate(file);
            certificate.checkValidity(Date.from(clock.instant()));
            return true;
        } catch (CertificateException unusable) {
            return false;
        }
    }
}
