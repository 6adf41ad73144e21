package io.metastore.tls.issue;

import io.metastore.tls.Identity;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Signs certificates in the name of an authority. */
final class Signing {
    /** A new certificate is valid at once on machines whose clocks are this much behind. */
    private static final Duration CLOCK_DIFFERENCE_MAX = Duration.ofMinutes(5);

    /** RFC 5280 allows 20 bytes. A random number of this size is unique. */
    private static final int SERIAL_BITS = 127;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final X500Name issuer;
    private final PrivateKey key;
    private final PublicKey publicKey;
    private final Instant now;

    /** When the issuer itself expires, because nobody trusts its certificates afterwards. */
    private final Instant expiryMax;

    private Signing(Identity issuer, Clock clock) {
        this(
                X500Name.getInstance(issuer.certificate().getSubjectX500Principal().getEncoded()),
                new KeyPair(issuer.certificate().getPublicKey(), issuer.key()),
                clock.instant(),
                issuer.certificate().getNotAfter().toInstant());
    }

    private Signing(X500Name issuer, KeyPair keys, Instant now, Instant expiryMax) {
        this.issuer = issuer;
        this.key = keys.getPrivate();
        this.publicKey = keys.getPublic();
        this.now = now;
        this.expiryMax = expiryMax;
    }

    static Signing by(Identity authority, Clock clock) {
        return new Signing(authority, clock);
    }

    static Signing bySelf(KeyPair keys, String commonName, Clock clock) {
        return new Signing(name(commonName), keys, clock.instant(), Instant.MAX);
    }

    static X500Name name(String commonName) {
        return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, commonName).build();
    }

    /** Keys on the curve P-256, which every client supports. */
    static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java cannot create keys on P-256", e);
        }
    }

    X509Certificate sign(
            X500Name subject,
            PublicKey subjectKey,
            Duration validity,
            ExtensionsGenerator extensions) {
        Instant expiry = now.plus(validity);
        var builder =
                new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, RANDOM),
                        Date.from(now.minus(CLOCK_DIFFERENCE_MAX)),
                        Date.from(expiry.isBefore(expiryMax) ? expiry : expiryMax),
                        subject,
                        subjectKey);
        try {
            var identifiers = new JcaX509ExtensionUtils();
            extensions.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    identifiers.createSubjectKeyIdentifier(subjectKey));
            extensions.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    identifiers.createAuthorityKeyIdentifier(publicKey));
            for (var id : extensions.generate().getExtensionOIDs()) {
                builder.addExtension(extensions.getExtension(id));
            }
            return new JcaX509CertificateConverter()
                    .getCertificate(
                            builder.build(new JcaContentSignerBuilder(algorithm()).build(key)));
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("the certificate cannot be signed", e);
        }
    }

    private String algorithm() {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC", "ECDSA" -> "SHA256withECDSA";
            default -> "Ed25519";
        };
    }
}
