package io.metastore.tls.issue;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;

/** What a certificate says about the use of its key. */
final class Extensions {
    private static final KeyPurposeId[] CLIENT = {KeyPurposeId.id_kp_clientAuth};

    /** A member also connects to others. */
    private static final KeyPurposeId[] SERVER = {
        KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
    };

    private final ExtensionsGenerator generator = new ExtensionsGenerator();

    private Extensions() {}

    static ExtensionsGenerator ofAuthority() {
        return new Extensions()
                .with(Extension.basicConstraints, true, new BasicConstraints(true))
                .with(
                        Extension.keyUsage,
                        true,
                        new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                .generator;
    }

    static ExtensionsGenerator of(CertificateProfile profile) {
        var extensions =
                new Extensions()
                        .with(Extension.basicConstraints, true, new BasicConstraints(false))
                        .with(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                        .with(
                                Extension.extendedKeyUsage,
                                false,
                                new ExtendedKeyUsage(profile.server() ? SERVER : CLIENT));
        if (!profile.hosts().isEmpty()) {
            GeneralName[] names =
                    profile.hosts().stream().map(Extensions::name).toArray(GeneralName[]::new);
            extensions.with(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        return extensions.generator;
    }

    private static GeneralName name(String host) {
        boolean address = NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
        return new GeneralName(address ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private Extensions with(ASN1ObjectIdentifier type, boolean critical, ASN1Encodable value) {
        try {
            generator.addExtension(type, critical, value);
        } catch (IOException e) {
            throw new UncheckedIOException("an extension cannot be encoded", e);
        }
        return this;
    }
}
