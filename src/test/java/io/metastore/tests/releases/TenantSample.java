package io.metastore.tests.releases;

import static io.metastore.tests.client.Refusal.assertRefused;
import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status.Code;
import io.grpc.netty.GrpcSslContexts;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.PemFile;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The tenants of a recording, and the second client port, with TLS, that their CA needs. */
final class TenantSample {
    /** Added in the first round. It has a host name and a CA. */
    static final String ACME = "acme";

    /** Added in the second round. It has a host name and passwords. */
    static final String SHOP = "shop";

    static final List<String> NAMES = List.of(ACME, SHOP);

    /** Added in the first round, and removed before the second. */
    private static final String REMOVED = "removed";

    /** So that the certificates outlast their recording. */
    private static final Duration CENTURY = Duration.ofDays(36_500);

    private final Launcher launcher;
    private final Recording recording;
    private final Identity own;
    private final Identity authority;
    private String url = "";

    TenantSample(Launcher launcher, Recording recording) {
        this.launcher = launcher;
        this.recording = recording;
        var issuer = CertificateAuthority.create("cluster", CENTURY, Clock.systemUTC());
        authority = issuer.identity();
        own = issuer.issue(new CertificateProfile("member", List.of("127.0.0.1"), true, CENTURY));
    }

    /** The flags for the next start of a member; none if the release has no tenants. */
    String[] flags(Member member, String... more) throws IOException {
        if (!recording.hasTenants()) {
            return more;
        }
        Path directory = launcher.newDirectory();
        KeyFiles files = keyFiles(directory);
        PemFiles.write(files, own, false);
        Path trusted =
                Files.writeString(
                        directory.resolve("ca.crt"), PemFile.text(authority.certificate()));
        url = launcher.freeUrl().replace("http:", "https:");
        return Stream.concat(
                        Stream.of(
                                "--listen-client-urls=" + member.clientUrl() + "," + url,
                                "--cert-file=" + files.certificate(),
                                "--key-file=" + files.key(),
                                "--trusted-ca-file=" + trusted,
                                // The first handshake of a JVM can take long on a busy machine.
                                "--connection-start-timeout=2m"),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    private static KeyFiles keyFiles(Path directory) {
        return new KeyFiles(directory.resolve("own.crt"), directory.resolve("own.key"));
    }

    /** Makes the CA of {@link #ACME}, records a certificate of it, and returns it as PEM. */
    String recordAuthority() throws IOException {
        var issuer = CertificateAuthority.create(ACME, CENTURY, Clock.systemUTC());
        Path directory = launcher.newDirectory();
        PemFiles.write(
                keyFiles(directory),
                issuer.issue(CertificateProfile.client(Sample.USERS.get(0), CENTURY)),
                false);
        Zip.pack(directory, recording.tenantClient());
        return PemFile.text(issuer.identity().certificate());
    }

    static void writeFirstRound(Client administrator, String authorityOfAcme) {
        var tenants = new Tenants(administrator);
        var acme = Tenants.request(ACME).setRootPassword(Users.password(Users.ROOT));
        acme.getSettingsBuilder().getAuthoritiesBuilder().addValues(authorityOfAcme);
        acme.getSettingsBuilder()
                .getLimitsBuilder()
                .setQuotaBytes(32 << 20)
                .setRetentionSeconds(0)
                .setWritesPerSecond(1_001)
                .setWriteBytesPerSecond(9_000_002)
                .setReadsPerSecond(5_003)
                .setReadBytesPerSecond(40_000_004)
                .setScanPercent(55)
                .setWatchers(106)
                .setConnections(107)
                .setLeases(108)
                .setKeysPerWrite(1_009);
        tenants.add(acme);
        Sample.writeInTenant(administrator, ACME, 0);
        tenants.addOpen(REMOVED);
        administrator.inTenant(REMOVED).kv().put(put("lost", "v"));
    }

    static void removeOne(Client administrator) {
        new Tenants(administrator).remove(REMOVED);
    }

    static void writeSecondRound(Client administrator) {
        var tenants = new Tenants(administrator);
        tenants.set(
                ACME,
                TenantSettings.newBuilder().setLimits(TenantLimits.newBuilder().setWatchers(206)));
        Sample.writeInTenant(administrator, ACME, 1);
        var shop = Tenants.request(SHOP).setRootPassword(Users.password(Users.ROOT));
        // Automatic compaction would remove the recorded history.
        shop.getSettingsBuilder().getLimitsBuilder().setQuotaBytes(16 << 20).setRetentionSeconds(0);
        tenants.add(shop);
        Sample.writeInTenant(administrator, SHOP, 1);
    }

    /**
     * The host names, the CA, the users and the indexes are in effect at the last started member.
     */
    void assertThatClientsAreServed(Member member, Client administrator) throws IOException {
        if (!recording.hasTenants()) {
            return;
        }
        try (Client shop = member.connect(SHOP);
                Client acme = withRecordedCertificate();
                Client withoutCertificate = member.connect(ACME);
                Client removed = member.connect(REMOVED)) {
            Users.assertConfined(shop, Sample.USERS.get(1));
            acme.kv().put(put(Sample.USERS.get(0) + "/own", "by certificate"));
            assertRefused(Code.PERMISSION_DENIED, () -> acme.kv().put(put("foreign", "v")));
            for (Client refused : List.of(withoutCertificate, removed)) {
                assertRefused(
                        Code.PERMISSION_DENIED,
                        "metastore: this host name and this client certificate lead to no tenant",
                        () -> refused.kv().range(get("any")));
            }
        }
        assertThat(Contents.values(administrator.inTenant(ACME)))
                .anyMatch(line -> line.contains("by certificate"));
        NAMES.forEach(name -> Sample.assertThatTheIndexIsUsed(administrator.inTenant(name)));
    }

    /** It asks for the member's address, so only its certificate leads to the tenant. */
    private Client withRecordedCertificate() throws IOException {
        Path directory = launcher.newDirectory().resolve("client");
        Zip.unpack(recording.tenantClient(), directory);
        KeyFiles files = keyFiles(directory);
        SslContextBuilder tls =
                SslContextBuilder.forClient()
                        .trustManager(authority.certificate())
                        .keyManager(files.certificate().toFile(), files.key().toFile());
        return new Client(
                URI.create(url).getPort(), GrpcSslContexts.configure(tls, SslProvider.JDK).build());
    }
}
