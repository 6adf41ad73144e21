package io.metastore.tests.tenant;

import io.metastore.tests.client.Tenants;
import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.PemFile;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues the certificates of a test. */
final class Authority {
    private static final Duration VALIDITY = Duration.ofDays(365);

    private final CertificateAuthority issuer;

    Authority(String name) {
        issuer = CertificateAuthority.create(name + " authority", VALIDITY, Clock.systemUTC());
    }

    private Authority(CertificateAuthority issuer) {
        this.issuer = issuer;
    }

    /** An intermediate authority. Its clients send it with their certificates. */
    Authority below(String name) throws Exception {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair keys = generator.generateKeyPair();
        X509Certificate own = certificate();
        var draft =
                new JcaX509v3CertificateBuilder(
                                own,
                                BigInteger.ONE,
                                own.getNotBefore(),
                                own.getNotAfter(),
                                new X500Principal("CN=" + name),
                                keys.getPublic())
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        X509Certificate signed =
                new JcaX509CertificateConverter()
                        .getCertificate(
                                draft.build(
                                        new JcaContentSignerBuilder("SHA256withECDSA")
                                                .build(issuer.identity().key())));
        return new Authority(
                new CertificateAuthority(
                        new Identity(keys.getPrivate(), List.of(signed)), Clock.systemUTC()));
    }

    /** Its certificate in PEM format, signed again so that it ends this long from now. */
    String textEndingIn(Duration left) throws Exception {
        X509Certificate own = certificate();
        Instant end = Instant.now().plus(left);
        var draft =
                new JcaX509v3CertificateBuilder(
                                own,
                                BigInteger.TWO,
                                Date.from(end.minus(VALIDITY)),
                                Date.from(end),
                                own.getSubjectX500Principal(),
                                own.getPublicKey())
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.identity().key());
        return PemFile.text(new JcaX509CertificateConverter().getCertificate(draft.build(signer)));
    }

    X509Certificate certificate() {
        return issuer.identity().certificate();
    }

    /** Its certificate in PEM format. */
    String text() {
        return PemFile.text(certificate());
    }

    Identity client(String user) {
        return issuer.issue(CertificateProfile.client(user, VALIDITY));
    }

    /** For the host names of all tenants, without naming one. */
    Identity member() {
        List<String> hosts = List.of("127.0.0.1", "*" + Tenants.DOMAIN);
        return issuer.issue(new CertificateProfile("member", hosts, true, VALIDITY));
    }

    static KeyFiles write(Identity identity, Path directory) throws IOException {
        var files = new KeyFiles(directory.resolve("own.crt"), directory.resolve("own.key"));
        PemFiles.write(files, identity, false);
        return files;
    }
}
