package io.metastore.app.config;

import io.metastore.address.UrlHosts;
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

/**
 * Reads the settings for TLS. Those for peers have the names of those for clients with a prefix.
 */
final class SecurityMapping {
    private static final String PEERS = "peer-";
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
        this.selfSignedValidity = YEAR.multipliedBy(values.whole("self-signed-cert-validity"));
    }

    /** As in etcd, certificates that no URL uses are not even read. */
    NodeConfig.Security security() {
        // A member never connects to itself as a client, so that it needs no certificate for that.
        files("client-cert-file", "client-key-file");
        var clients =
                areSecure(urls.listenClientOrHttp(), urls.listenMetrics())
                        ? tls(
                                "",
                                Optional.empty(),
                                hosts(urls.listenClientOrHttp(), urls.advertiseClient()))
                        : TlsSettings.NONE;
        var peers =
                areSecure(urls.listenPeer(), urls.advertisePeer())
                        ? tls(
                                PEERS,
                                files("peer-client-cert-file", "peer-client-key-file"),
                                hosts(urls.listenPeer(), urls.advertisePeer()))
                        : TlsSettings.NONE;
        return new NodeConfig.Security(
                clients,
                peers,
                selfSigned,
                values.flag("client-cert-auth"),
                !values.flag("peer-skip-client-san-verification"));
    }

    private static boolean areSecure(List<URI> urls, List<URI> others) {
        return Stream.concat(urls.stream(), others.stream()).anyMatch(UrlList::isSecure);
    }

    private TlsSettings tls(String prefix, Optional<KeyFiles> client, List<String> hosts) {
        Optional<KeyFiles> server = files(prefix + "cert-file", prefix + "key-file");
        boolean automatic = values.flag(prefix + "auto-tls");
        if (server.isPresent()) {
            return settings(server.get(), client, trust(prefix));
        }
        return automatic
                ? selfSigned(prefix.equals(PEERS) ? "peer" : "client", hosts)
                : TlsSettings.NONE;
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
                SecurityRules.versions(
                        values.text("tls-min-version"), values.text("tls-max-version")),
                SecurityRules.cipherSuites(
                        values.list("cipher-suites"), values.text("tls-min-version")));
    }

    private TrustSettings trust(String prefix) {
        // These flags of clients have a prefix as well.
        String side = prefix.isEmpty() ? "client-" : prefix;
        var names =
                new AllowedNames(
                        Set.copyOf(values.list(side + "cert-allowed-cn")),
                        Set.copyOf(values.list(side + "cert-allowed-hostname")));
        if (!names.commonNames().isEmpty() && !names.hostNames().isEmpty()) {
            throw new SettingException(
                    "%1$scert-allowed-cn and %1$scert-allowed-hostname are mutually exclusive"
                            .formatted(side));
        }
        // A member that connects with its own certificate expects the same of the others.
        boolean sameForBoth =
                prefix.equals(PEERS) && values.given("peer-client-cert-file").isEmpty();
        return new TrustSettings(
                values.given(prefix + "trusted-ca-file").map(Path::of),
                values.given(side + "crl-file").map(Path::of),
                sameForBoth && names.equals(AllowedNames.ALL) ? AllowedNames.OF_SERVERS : names,
                values.flag(prefix + "client-cert-auth"),
                false);
    }

    private Optional<KeyFiles> files(String certificate, String key) {
        Optional<String> first = values.given(certificate);
        Optional<String> second = values.given(key);
        if (first.isPresent() != second.isPresent()) {
            throw new SettingException(
                    "%s and %s must both be present or both absent".formatted(certificate, key));
        }
        return first.map(path -> new KeyFiles(Path.of(path), Path.of(second.orElseThrow())));
    }

    private static List<String> hosts(List<URI> listen, List<URI> advertise) {
        return Stream.concat(listen.stream(), advertise.stream())
                .filter(url -> !UnixSocket.is(url))
                .map(url -> UrlHosts.host(url).replaceAll("[\\[\\]]", ""))
                .distinct()
                .toList();
    }
}
