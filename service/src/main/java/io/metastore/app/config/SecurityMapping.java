package io.metastore.app.config;

import static io.metastore.settings.OwnFlags.CLIENT_CERT_ALLOWED_CN;
import static io.metastore.settings.SecurityFlags.AUTO_TLS;
import static io.metastore.settings.SecurityFlags.CERT_FILE;
import static io.metastore.settings.SecurityFlags.CIPHER_SUITES;
import static io.metastore.settings.SecurityFlags.CLIENT_CERT_ALLOWED_HOSTNAME;
import static io.metastore.settings.SecurityFlags.CLIENT_CERT_AUTH;
import static io.metastore.settings.SecurityFlags.CLIENT_CERT_FILE;
import static io.metastore.settings.SecurityFlags.CLIENT_CRL_FILE;
import static io.metastore.settings.SecurityFlags.CLIENT_KEY_FILE;
import static io.metastore.settings.SecurityFlags.KEY_FILE;
import static io.metastore.settings.SecurityFlags.PEER_AUTO_TLS;
import static io.metastore.settings.SecurityFlags.PEER_CERT_ALLOWED_CN;
import static io.metastore.settings.SecurityFlags.PEER_CERT_ALLOWED_HOSTNAME;
import static io.metastore.settings.SecurityFlags.PEER_CERT_FILE;
import static io.metastore.settings.SecurityFlags.PEER_CLIENT_CERT_AUTH;
import static io.metastore.settings.SecurityFlags.PEER_CLIENT_CERT_FILE;
import static io.metastore.settings.SecurityFlags.PEER_CLIENT_KEY_FILE;
import static io.metastore.settings.SecurityFlags.PEER_CRL_FILE;
import static io.metastore.settings.SecurityFlags.PEER_KEY_FILE;
import static io.metastore.settings.SecurityFlags.PEER_SKIP_CLIENT_SAN_VERIFICATION;
import static io.metastore.settings.SecurityFlags.PEER_TRUSTED_CA_FILE;
import static io.metastore.settings.SecurityFlags.SELF_SIGNED_CERT_VALIDITY;
import static io.metastore.settings.SecurityFlags.TLS_MAX_VERSION;
import static io.metastore.settings.SecurityFlags.TLS_MIN_VERSION;
import static io.metastore.settings.SecurityFlags.TRUSTED_CA_FILE;

import io.metastore.address.UrlHosts;
import io.metastore.settings.Setting;
import io.metastore.settings.SettingException;
import io.metastore.settings.SettingValues;
import io.metastore.settings.UrlList;
import io.metastore.tls.AllowedNames;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import io.metastore.tls.issue.SelfSignedCertificate;
import io.metastore.tls.member.TlsSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the settings for TLS. */
final class SecurityMapping {
    /** The settings that exist once for clients and once for peers. */
    record Side(
            boolean ofPeers,
            Setting<Optional<Path>> certificate,
            Setting<Optional<Path>> key,
            Setting<Boolean> automatic,
            Setting<Optional<Path>> authorities,
            Setting<Optional<Path>> revocations,
            Setting<Boolean> certificateRequired,
            Setting<List<String>> commonNames,
            Setting<List<String>> hostNames) {}

    static final Side CLIENTS =
            new Side(
                    false,
                    CERT_FILE,
                    KEY_FILE,
                    AUTO_TLS,
                    TRUSTED_CA_FILE,
                    CLIENT_CRL_FILE,
                    CLIENT_CERT_AUTH,
                    CLIENT_CERT_ALLOWED_CN,
                    CLIENT_CERT_ALLOWED_HOSTNAME);
    static final Side PEERS =
            new Side(
                    true,
                    PEER_CERT_FILE,
                    PEER_KEY_FILE,
                    PEER_AUTO_TLS,
                    PEER_TRUSTED_CA_FILE,
                    PEER_CRL_FILE,
                    PEER_CLIENT_CERT_AUTH,
                    PEER_CERT_ALLOWED_CN,
                    PEER_CERT_ALLOWED_HOSTNAME);
    private static final Duration YEAR = Duration.ofDays(365);

    private final SettingValues values;
    private final Path dataDirectory;
    private final NodeConfig.Urls urls;
    private final Duration selfSignedValidity;
    private final List<SelfSignedCertificate> selfSigned = new ArrayList<>();

    SecurityMapping(SettingValues values, Path dataDirectory, NodeConfig.Urls urls) {
        this.values = values;
        this.dataDirectory = dataDirectory;
        this.urls = urls;
        this.selfSignedValidity = YEAR.multipliedBy(values.get(SELF_SIGNED_CERT_VALIDITY));
    }

    /** As in etcd, certificates that no URL uses are not even read. */
    NodeConfig.Security security() {
        // A member never connects to itself as a client, so that it needs no certificate for that.
        files(CLIENT_CERT_FILE, CLIENT_KEY_FILE);
        var clients =
                areSecure(urls.listenClientOrHttp(), urls.listenMetrics())
                        ? tls(
                                CLIENTS,
                                Optional.empty(),
                                hosts(urls.listenClientOrHttp(), urls.advertiseClient()))
                        : TlsSettings.NONE;
        var peers =
                areSecure(urls.listenPeer(), urls.advertisePeer())
                        ? tls(
                                PEERS,
                                files(PEER_CLIENT_CERT_FILE, PEER_CLIENT_KEY_FILE),
                                hosts(urls.listenPeer(), urls.advertisePeer()))
                        : TlsSettings.NONE;
        return new NodeConfig.Security(
                clients,
                peers,
                selfSigned,
                values.get(CLIENT_CERT_AUTH),
                !values.get(PEER_SKIP_CLIENT_SAN_VERIFICATION));
    }

    private static boolean areSecure(List<URI> urls, List<URI> others) {
        return Stream.concat(urls.stream(), others.stream()).anyMatch(UrlList::isSecure);
    }

    private TlsSettings tls(Side side, Optional<KeyFiles> client, List<String> hosts) {
        Optional<KeyFiles> server = files(side.certificate(), side.key());
        boolean automatic = values.get(side.automatic());
        if (server.isPresent()) {
            return settings(server.get(), client, trust(side));
        }
        return automatic ? selfSigned(side.ofPeers() ? "peer" : "client", hosts) : TlsSettings.NONE;
    }

    /** In the place where etcd has them. Nobody can verify such a certificate. */
    private TlsSettings selfSigned(String name, List<String> hosts) {
        Path directory = dataDirectory.resolve("fixtures").resolve(name);
        var files = new KeyFiles(directory.resolve("cert.pem"), directory.resolve("key.pem"));
        selfSigned.add(new SelfSignedCertificate(files, hosts, selfSignedValidity));
        var anybody =
                new TrustSettings(
                        Optional.empty(), Optional.empty(), AllowedNames.ALL, false, true);
        return settings(files, Optional.empty(), anybody);
    }

    private TlsSettings settings(KeyFiles server, Optional<KeyFiles> client, TrustSettings trust) {
        return new TlsSettings(
                Optional.of(server),
                client,
                trust,
                SecurityRules.versions(values.get(TLS_MIN_VERSION), values.get(TLS_MAX_VERSION)),
                SecurityRules.cipherSuites(values.get(CIPHER_SUITES), values.get(TLS_MIN_VERSION)));
    }

    private TrustSettings trust(Side side) {
        var names =
                new AllowedNames(
                        Set.copyOf(values.get(side.commonNames())),
                        Set.copyOf(values.get(side.hostNames())));
        if (!names.commonNames().isEmpty() && !names.hostNames().isEmpty()) {
            throw new SettingException(
                    "%s and %s are mutually exclusive"
                            .formatted(side.commonNames().name(), side.hostNames().name()));
        }
        // A member that connects with its own certificate expects the same of the others.
        boolean sameForBoth = side.ofPeers() && values.get(PEER_CLIENT_CERT_FILE).isEmpty();
        return new TrustSettings(
                values.get(side.authorities()),
                values.get(side.revocations()),
                sameForBoth && names.equals(AllowedNames.ALL) ? AllowedNames.OF_SERVERS : names,
                values.get(side.certificateRequired()),
                false);
    }

    private Optional<KeyFiles> files(
            Setting<Optional<Path>> certificate, Setting<Optional<Path>> key) {
        Optional<Path> first = values.get(certificate);
        Optional<Path> second = values.get(key);
        if (first.isPresent() != second.isPresent()) {
            throw new SettingException(
                    "%s and %s must both be present or both absent"
                            .formatted(certificate.name(), key.name()));
        }
        return first.map(path -> new KeyFiles(path, second.orElseThrow()));
    }

    private static List<String> hosts(List<URI> listen, List<URI> advertise) {
        return Stream.concat(listen.stream(), advertise.stream())
                .filter(url -> !UnixSocket.is(url))
                .map(url -> UrlHosts.host(url).replaceAll("[\\[\\]]", ""))
                .distinct()
                .toList();
    }
}
