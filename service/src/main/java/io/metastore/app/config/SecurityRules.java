package io.metastore.app.config;

import io.metastore.settings.SettingException;
import io.metastore.settings.UrlList;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** What must hold for the settings of TLS; the same rules as etcd's. */
final class SecurityRules {
    private static final String ONLY_NEW = "TLS1.3";

    private SecurityRules() {}

    /** Every URL with TLS needs a certificate. */
    static void check(NodeConfig node) {
        boolean clients = node.security().clients().areOn();
        certified("client", node.urls().listenClientOrHttp(), "--cert-file, --key-file", clients);
        if (!clients && node.urls().listenMetrics().stream().anyMatch(UrlList::isSecure)) {
            throw new SettingException(
                    "client TLS key/cert (--cert-file, --key-file) must be provided for metrics"
                            + " secure url");
        }
        certified(
                "peer",
                node.urls().listenPeer(),
                "--peer-cert-file, --peer-key-file",
                node.security().peers().areOn());
    }

    private static void certified(String use, List<URI> urls, String flags, boolean tls) {
        for (URI url : urls) {
            if (UrlList.isSecure(url) && !tls) {
                throw new SettingException(
                        "TLS key/cert (%s) must be provided for %s url %s with HTTPS scheme"
                                .formatted(flags, use, url));
            }
        }
    }

    /** The allowed versions in Java's names. */
    static List<String> versions(String min, String max) {
        List<String> versions = new ArrayList<>();
        if (!min.equals(ONLY_NEW)) {
            versions.add("TLSv1.2");
        }
        if (max.isEmpty() || max.equals(ONLY_NEW)) {
            versions.add("TLSv1.3");
        }
        if (versions.isEmpty()) {
            throw new SettingException(
                    "min version (%s) is greater than max version (%s)".formatted(min, max));
        }
        return versions;
    }

    static List<String> cipherSuites(List<String> given, String minVersion) {
        if (given.isEmpty()) {
            return given;
        }
        if (minVersion.equals(ONLY_NEW)) {
            throw new SettingException(
                    "cipher suites cannot be configured when only TLS1.3 is enabled");
        }
        return CipherSuiteNames.usable(given);
    }
}
