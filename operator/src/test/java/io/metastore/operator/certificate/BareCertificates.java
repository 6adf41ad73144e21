package io.metastore.operator.certificate;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.time.Clock;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Certificates without key identifiers, as the secrets of existing clusters can contain them. */
public final class BareCertificates {
    private BareCertificates() {}

    public static Issued authority(String commonName, Clock clock) throws Exception {
        Issued own = Authority.create(commonName, clock).own();
        return of(own, own);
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
        var key = new JcaPEMKeyConverter().getPrivateKey((PrivateKeyInfo) read(authority.key()));
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(
                    builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
        }
        return new Issued(text.toString(), issued.key());
    }

    private static Object read(String pem) throws IOException {
        try (var parser = new PEMParser(new StringReader(pem))) {
            return parser.readObject();
        }
    }
}
