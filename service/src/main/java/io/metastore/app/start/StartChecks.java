package io.metastore.app.start;

import static io.metastore.settings.HttpFlags.LISTEN_CLIENT_HTTP_URLS;
import static io.metastore.settings.HttpFlags.LISTEN_METRICS_URLS;
import static io.metastore.settings.MemberFlags.DATA_DIR;
import static io.metastore.settings.MemberFlags.LISTEN_CLIENT_URLS;
import static io.metastore.settings.MemberFlags.LISTEN_PEER_URLS;
import static io.metastore.settings.MemberFlags.WAL_DIR;

import io.metastore.app.config.NodeConfig;
import io.metastore.settings.SettingException;
import io.metastore.tls.UnusableCertificateException;
import io.metastore.tls.member.Certificates;
import io.metastore.tls.member.TlsSettings;
import java.util.Map;

/**
 * Looks whether a member can have its addresses, directories and certificates. Leaves no trace of
 * it.
 */
public final class StartChecks {
    private final Map<String, String> origins;

    /**
     * @param origins where each setting that was given came from, by its name
     */
    public StartChecks(Map<String, String> origins) {
        this.origins = Map.copyOf(origins);
    }

    /**
     * Looks at everything, addresses first.
     *
     * @throws SettingException naming the first setting that cannot be, why, and what to do
     */
    public void run(NodeConfig node) {
        NodeConfig.Urls urls = node.urls();
        try (var addresses = new AddressCheck()) {
            addresses.tryOut(named(LISTEN_PEER_URLS.name()), urls.listenPeer());
            addresses.tryOut(named(LISTEN_CLIENT_URLS.name()), urls.listenClient());
            addresses.tryOut(named(LISTEN_CLIENT_HTTP_URLS.name()), urls.listenHttp());
            addresses.tryOut(named(LISTEN_METRICS_URLS.name()), urls.listenMetrics());
        }
        DirectoryCheck.check(named(DATA_DIR.name()), node.member().dataDirectory());
        String log = origins.containsKey(WAL_DIR.name()) ? WAL_DIR.name() : DATA_DIR.name();
        DirectoryCheck.check(named(log), node.member().walDirectory());
        DirectoryCheck.free(named(log), node.member().walDirectory());
        if (node.security().selfSigned().isEmpty()) {
            check(node.security().clients());
            check(node.security().peers());
        }
    }

    private static void check(TlsSettings certificates) {
        if (certificates.areOn()) {
            try {
                Certificates.check(certificates);
            } catch (UnusableCertificateException e) {
                throw new SettingException(String.valueOf(e.getMessage()));
            }
        }
    }

    private String named(String setting) {
        String origin = origins.get(setting);
        return "%s (%s)".formatted(setting, origin == null ? "its default" : "from " + origin);
    }
}
