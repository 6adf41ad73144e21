package io.metastore.tls.member;

import io.metastore.tls.Identity;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate that is not signed yet. */
public final class Draft {
    private static final Duration DAY = Duration.ofDays(1);
    private static final AtomicLong SERIAL = new AtomicLong();

    private final List<X509Certificate> trusted;
    private final X500Principal subject;
    private final KeyPair keys;
    final List<Extension> extensions = new ArrayList<>();
    private Instant expiry = Instant.now().plus(DAY);

    /**
     * @param trusted certificates that its chain leaves out
     */
    public Draft(String name, List<X509Certificate> trusted) throws Exception {
        this.trusted = trusted;
        subject = new X500Principal("CN=" + name);
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        keys = generator.generateKeyPair();
    }

    public static Draft authority(String name) throws Exception {
        return new Draft(name, List.of())
                .with(Extension.basicConstraints, new BasicConstraints(true));
    }

    Draft with(ASN1ObjectIdentifier type, ASN1Encodable value) throws Exception {
        extensions.add(Extension.create(type, false, value));
        return this;
    }

    Draft hosts(String host) throws Exception {
        int type = host.matches("[\\d.:]+") ? GeneralName.iPAddress : GeneralName.dNSName;
        return with(
                Extension.subjectAlternativeName, new GeneralNames(new GeneralName(type, host)));
    }

    Draft only(KeyPurposeId purpose) throws Exception {
        return with(Extension.extendedKeyUsage, new ExtendedKeyUsage(purpose));
    }

    public Draft expired() {
        expiry = Instant.now().minus(DAY);
        return this;
    }

    /** It begins two days earlier. */
    Draft until(Instant end) {
        expiry = end;
        return this;
    }

    public Identity bySelf() throws Exception {
        return new Identity(keys.getPrivate(), List.of(signed(subject, keys.getPrivate())));
    }

    public Identity by(Identity issuer) throws Exception {
        List<X509Certificate> chain = new ArrayList<>(issuer.chain());
        chain.removeAll(trusted);
        chain.add(0, signed(issuer.certificate().getSubjectX500Principal(), issuer.key()));
        return new Identity(keys.getPrivate(), chain);
    }

    private X509Certificate signed(X500Principal issuer, PrivateKey key) throws Exception {
        var builder =
                new JcaX509v3CertificateBuilder(
                        issuer,
                        BigInteger.valueOf(SERIAL.incrementAndGet()),
                        Date.from(expiry.minus(DAY.multipliedBy(2))),
                        Date.from(expiry),
                        subject,
                        keys.getPublic());
        for (Extension extension : extensions) {
            builder.addExtension(extension);
        }
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(key);
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    }
}
