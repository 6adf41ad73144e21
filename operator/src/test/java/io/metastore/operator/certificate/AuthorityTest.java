package io.metastore.operator.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.operator.member.ClusterTls;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.junit.jupiter.api.Test;

final class AuthorityTest {
    private static final Clock NOW = Clock.systemUTC();

    private final Authority authority = Authority.create("demo CA", NOW);

    @Test
    void members_are_servers_and_users_are_not() throws Exception {
        Issued member = authority.issue("demo", List.of("*.demo-peers.team.svc"));
        Issued user = authority.issue("alice", List.of());

        assertThat(member.parse().getExtendedKeyUsage()).hasSize(2);
        assertThat(member.parse().getSubjectAlternativeNames()).hasSize(1);
        assertThat(user.parse().getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(user.parse().getSubjectX500Principal()).hasToString("CN=alice");
    }

    @Test
    void the_key_names_its_curve_in_the_form_that_kamaji_reads() throws Exception {
        Issued old = BareCertificates.authority("demo CA", NOW);
        Authority converted = new Authority(old, NOW).withKeyForKamaji();

        for (Issued own : List.of(authority.own(), converted.own())) {
            PemObject key = new PemReader(new StringReader(own.key())).readPemObject();
            assertThat(key.getType()).isEqualTo("EC PRIVATE KEY");
            assertThat(ECPrivateKey.getInstance(key.getContent()).getParametersObject())
                    .isEqualTo(SECObjectIdentifiers.secp256r1);
        }
        verify(converted.issue("alice", List.of()), old);
        assertThat(converted.withKeyForKamaji().own()).isEqualTo(converted.own());
    }

    @Test
    void the_operator_can_connect_with_a_certificate() {
        Issued root = authority.issue("root", List.of());
        String ca = authority.own().certificate();

        assertThat(ClusterTls.of(ca, root.certificate(), root.key(), "demo").context().isClient())
                .isTrue();
    }

    @Test
    void certificates_are_replaced_before_they_expire_and_with_their_authority() {
        Issued issued = authority.issue("alice", List.of());

        assertThat(authority.isOutdated(issued, List.of())).isFalse();
        assertThat(after(Duration.ofDays(59)).isOutdated(issued, List.of())).isFalse();
        assertThat(after(Duration.ofDays(61)).isOutdated(issued, List.of())).isTrue();
        assertThat(Authority.create("demo CA", NOW).isOutdated(issued, List.of())).isTrue();
        assertThat(authority.isOutdated(new Issued("", ""), List.of())).isTrue();
    }

    @Test
    void certificates_are_replaced_if_they_lack_a_host_or_the_key_identifier() throws Exception {
        Issued member = authority.issue("demo", List.of("a"));

        assertThat(authority.isOutdated(member, List.of("a"))).isFalse();
        assertThat(authority.isOutdated(member, List.of("a", "b"))).isTrue();
        assertThat(authority.isOutdated(BareCertificates.of(member, authority.own()), List.of()))
                .isTrue();
    }

    @Test
    void certificates_name_the_key_of_their_authority() throws Exception {
        var own = new JcaX509CertificateHolder(authority.own().parse());
        var user = new JcaX509CertificateHolder(authority.issue("alice", List.of()).parse());

        assertThat(
                        AuthorityKeyIdentifier.fromExtensions(user.getExtensions())
                                .getKeyIdentifierOctets())
                .isEqualTo(
                        SubjectKeyIdentifier.fromExtensions(own.getExtensions())
                                .getKeyIdentifier());
        assertThat(authority.withKeyIdentifier()).isEmpty();
    }

    @Test
    void certificates_with_and_without_key_identifiers_trust_each_other() throws Exception {
        Issued bare = BareCertificates.authority("demo CA", NOW);
        Authority before = new Authority(bare, NOW);
        Authority amended = before.withKeyIdentifier().orElseThrow();

        verify(BareCertificates.of(before.issue("alice", List.of()), bare), amended.own());
        verify(amended.issue("alice", List.of()), bare);
        assertThat(amended.own().parse().getNotAfter()).isEqualTo(bare.parse().getNotAfter());
        assertThat(amended.own().parse().getBasicConstraints()).isNotNegative();
    }

    private static void verify(Issued client, Issued authority) throws Exception {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", authority.parse());
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trusted);
        ((X509TrustManager) factory.getTrustManagers()[0])
                .checkClientTrusted(new X509Certificate[] {client.parse()}, "EC");
    }

    private Authority after(Duration time) {
        return new Authority(authority.own(), Clock.offset(NOW, time));
    }

    @Test
    void a_given_authority_may_have_an_rsa_key_as_kubeadm_writes_it() throws Exception {
        Clock now = Clock.systemUTC();
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair keys = generator.generateKeyPair();
        var name = new X500Name("CN=etcd-ca");
        Date date = Date.from(now.instant());
        var certificate =
                new JcaX509v3CertificateBuilder(
                                name, BigInteger.ONE, date, date, name, keys.getPublic())
                        .build(
                                new JcaContentSignerBuilder("SHA256withRSA")
                                        .build(keys.getPrivate()));
        String own = pem(certificate);
        String key = pem(keys.getPrivate());
        Issued other = Authority.create("other", now).own();

        Authority given =
                Authority.given(new Issued(own + other.certificate(), key), now).orElseThrow();

        assertThat(key).contains("BEGIN RSA PRIVATE KEY");
        assertThat(given.own().certificate()).isEqualTo(own);
        assertThat(given.isOutdated(given.issue("root", List.of()), List.of())).isFalse();
        assertThat(Authority.given(new Issued(own, other.key()), now)).isEmpty();
        assertThat(Authority.given(new Issued(own, ""), now)).isEmpty();
        assertThat(Authority.given(new Issued("", key), now)).isEmpty();
    }

    private static String pem(Object object) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        }
        return text.toString();
    }
}
