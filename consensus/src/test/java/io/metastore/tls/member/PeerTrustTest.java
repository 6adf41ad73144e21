package io.metastore.tls.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.tls.CertificateNames;
import io.metastore.tls.ClientContext;
import io.metastore.tls.Handshake;
import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import io.metastore.tls.issue.PemFiles;
import io.netty.buffer.ByteBufAllocator;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which certificates of other infrastructures pass a handshake, on each side. */
@Tag("slow")
public final class PeerTrustTest {

    @TempDir private Path directory;

    private final List<X509Certificate> trusted = new ArrayList<>();
    private long serial;
    private Draft rootDraft;
    private Identity root;
    private Identity usual;

    @BeforeEach
    void create_an_authority() throws Exception {
        rootDraft = authority("root");
        root = rootDraft.bySelf();
        trusted.add(root.certificate());
        usual = member().by(root);
    }

    @Test
    void the_key_usage_does_not_matter() throws Exception {
        var usage = new KeyUsage(KeyUsage.keyEncipherment | KeyUsage.dataEncipherment);

        assertAccepted(member().with(Extension.keyUsage, usage).by(root));
    }

    @Test
    void the_netscape_type_does_not_matter() throws Exception {
        var type = new NetscapeCertType(NetscapeCertType.smime);

        assertAccepted(member().with(MiscObjectIdentifiers.netscapeCertType, type).by(root));
    }

    @Test
    void an_authority_may_be_renewed_with_its_key() throws Exception {
        var withSerial =
                new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(root.certificate());
        Identity earlier = member().with(Extension.authorityKeyIdentifier, withSerial).by(root);
        trusted.set(0, rootDraft.bySelf().certificate());

        assertAccepted(earlier);
    }

    @Test
    void chains_namesakes_and_certificates_that_are_trusted_themselves_pass() throws Exception {
        Identity namesake = authority("root").bySelf();
        Identity alone = member().bySelf();
        trusted.addAll(List.of(namesake.certificate(), alone.certificate()));

        assertAccepted(member().by(authority("second").by(authority("first").by(root))));
        assertAccepted(member().by(namesake));
        assertAccepted(new Draft("root", trusted).hosts("localhost").by(root));
        assertAccepted(alone);
    }

    @Test
    void the_extended_key_usage_must_name_the_side() throws Exception {
        Identity server = member().only(KeyPurposeId.id_kp_serverAuth).by(root);
        Identity client = member().only(KeyPurposeId.id_kp_clientAuth).by(root);

        connect(client, server, "localhost");
        assertThatThrownBy(() -> connect(server, usual, "localhost"))
                .hasMessageContaining("does not include clientAuth");
        assertThatThrownBy(() -> connect(usual, client, "localhost"))
                .hasStackTraceContaining("does not include serverAuth");
    }

    @Test
    void every_certificate_of_the_chain_must_be_valid() throws Exception {
        Identity alone = member().expired().bySelf();
        trusted.add(alone.certificate());

        assertRejected(member().expired().by(root), "NotAfter");
        assertRejected(member().by(authority("old").expired().by(root)), "NotAfter");
        assertRejected(alone, "NotAfter");
    }

    @Test
    void only_trusted_authorities_issue_certificates() throws Exception {
        Identity alone = new Draft("alone", trusted).bySelf();
        Identity forLists =
                authority("lists")
                        .with(Extension.keyUsage, new KeyUsage(KeyUsage.cRLSign))
                        .bySelf();
        trusted.addAll(List.of(alone.certificate(), forLists.certificate()));
        Identity alice = new Draft("alice", trusted).by(root);

        for (Identity issuer : List.of(authority("root").bySelf(), alice, alone, forLists)) {
            assertRejected(member().by(issuer), "unable to find valid certification path");
        }
    }

    @Test
    void an_unknown_critical_extension_is_rejected() throws Exception {
        Draft draft = member();
        draft.extensions.add(
                Extension.create(
                        new ASN1ObjectIdentifier("1.2.3.4"), true, new BasicConstraints(false)));

        assertRejected(draft.by(root), "PKIX path");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd_a, etcd_a, true",
        "etcd_a, ETCD_A:2379, true",
        "*.stack_net, etcd_a.stack_net., true",
        "etcd*.example.com, etcd1.example.com, true",
        "::1, [::1], true",
        "::1, ::1, true",
        "127.0.0.1, member, true",
        "etcd_a, member, false",
        "etcd_a, etcd_b, false",
        "a.example.com, aXexample.com, false",
        "*.example.com, a.b.example.com, false",
        "*.example.com, example.com, false",
        "*, localhost, false",
        "127.0.0.1, 127.0.0.2, false"
    })
    void a_server_must_have_the_name_of_the_host(String name, String host, boolean accepted)
            throws Exception {
        Identity server = new Draft("member", trusted).hosts(name).by(root);

        if (accepted) {
            assertThat(connect(usual, server, host)).isEqualTo("member");
        } else {
            assertThatThrownBy(() -> connect(usual, server, host))
                    .hasStackTraceContaining("No name matching " + host);
        }
    }

    private void assertAccepted(Identity identity) throws Exception {
        assertThat(connect(identity, identity, "localhost"))
                .isEqualTo(CertificateNames.commonName(identity.certificate()));
    }

    private void assertRejected(Identity identity, String reason) {
        assertThatThrownBy(() -> connect(identity, usual, "localhost"))
                .hasStackTraceContaining(reason);
        assertThatThrownBy(() -> connect(usual, identity, "localhost"))
                .hasStackTraceContaining(reason);
    }

    /** The name of the client, as the server knows it. */
    private String connect(Identity client, Identity server, String host) throws Exception {
        Path authorities = directory.resolve("ca" + serial++);
        PemFiles.write(authorities, trusted);
        var trust = TrustSettings.in(authorities);
        var engine =
                ClientContext.builder(Optional.of(write("client", client)), trust)
                        .build()
                        .newEngine(ByteBufAllocator.DEFAULT, host, 2379);
        var settings = TestTls.of(write("server", server), trust);
        try (var certificates = new Certificates("clients", settings, Clock.systemUTC())) {
            return CertificateNames.ofPeer(Handshake.between(engine, certificates.serverEngine()));
        }
    }

    private KeyFiles write(String name, Identity identity) throws Exception {
        var files = new KeyFiles(directory.resolve(name + ".crt"), directory.resolve(name));
        PemFiles.write(files, identity, true);
        return files;
    }

    private Draft member() throws Exception {
        return new Draft("member", trusted).hosts("localhost");
    }

    private Draft authority(String name) throws Exception {
        return new Draft(name, trusted)
                .with(Extension.basicConstraints, new BasicConstraints(true));
    }
}
