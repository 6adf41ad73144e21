package io.metastore.operator.certificate;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.security.PrivateKey;
import java.time.Clock;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Certificates without key identifiers, and keys in PKCS#8, as the secrets of existing clusters can
 * contain them.
 */
public final class BareCertificates {
    private BareCertificates() {}

    public static Issued authority(String commonName, Clock clock) throws Exception {
        Issued own = Authority.create(commonName, clock).own();
        String key = pem(new JcaPKCS8Generator(key(own), null));
        return of(new Issued(own.certificate(), key), own);
    }

    static Issued of(Issued issued, Issued authority) throws Exception {
        var builder =
                new X509v3CertificateBuilder((X509CertificateHolder) read(issued.certificate()));
        if (builder.hasExtension(Extension.subjectKeyIdentifier)) {
            builder.removeExtension(Extension.subjectKeyIdentifier);
        }
        if (builder.hasExtension(Extension.authorityKeyIdentifier)) {
            builder.removeExtension(Extension.authorityKeyIdentifier);
        }
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(key(authority));
        return new Issued(pem(builder.build(signer)), issued.key());
    }

    private static PrivateKey key(Issued issued) throws IOException {
        Object key = read(issued.key());
        return new JcaPEMKeyConverter()
                .getPrivateKey(
                        key instanceof PEMKeyPair pair
                                ? pair.getPrivateKeyInfo()
                                : (PrivateKeyInfo) key);
    }

    private static String pem(Object object) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        }
        return text.toString();
    }

    private static Object read(String pem) throws IOException {
        try (var parser = new PEMParser(new StringReader(pem))) {
            return parser.readObject();
        }
    }
}
