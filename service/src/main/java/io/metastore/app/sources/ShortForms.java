package io.metastore.app.sources;

import io.metastore.address.UrlHosts;
import io.metastore.settings.Setting;
import io.metastore.settings.SettingException;
import io.metastore.settings.SettingsTable;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces short forms with the corresponding settings.
 *
 * <ul>
 *   <li>{@code --id N --cluster URL,URL}: sets the name {@code node<N>}, initial-cluster and this
 *       member's peer URLs. The member listens on the host of its URL if that is an address or
 *       localhost, and otherwise on all interfaces, unless listen-peer-urls is given.
 *   <li>{@code --port P}: listens for clients on localhost, with TLS if there is a certificate.
 *   <li>{@code --grpc-addr HOST:P} or {@code :P}: listens for clients on that host or on all
 *       interfaces. If both flags are given, this address comes first.
 *   <li>{@code --rocksdb}: chooses that storage engine.
 * </ul>
 */
final class ShortForms {
    private static final int PORT_MAX = 65535;
    private static final Pattern ADDRESS = Pattern.compile("(.*):(\\d{1,5})");
    private static final Pattern BINDABLE =
            Pattern.compile("localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[.*]");

    private final Map<String, GivenSetting> settings;

    private ShortForms(Map<String, GivenSetting> settings) {
        this.settings = new LinkedHashMap<>(settings);
    }

    /**
     * Returns the settings without short forms.
     *
     * @throws SettingException if a short form is combined with a setting that it replaces
     */
    static Map<String, GivenSetting> expand(Map<String, GivenSetting> settings) {
        var forms = new ShortForms(settings);
        String host = forms.cluster();
        forms.clients(host);
        forms.storage();
        return forms.settings;
    }

    private void storage() {
        GivenSetting rocksdb = settings.remove("rocksdb");
        GivenSetting storage = settings.get("storage");
        if (rocksdb != null
                && Boolean.parseBoolean(rocksdb.value())
                && (storage == null || !storage.value().equals("rocksdb"))) {
            conflicts(rocksdb, "storage");
            set("storage", "rocksdb", rocksdb);
        }
    }

    /** Expands id and cluster. Returns the host of this member's peer URL. */
    private String cluster() {
        GivenSetting cluster = settings.remove("cluster");
        GivenSetting id = settings.remove("id");
        if (cluster == null) {
            if (id != null) {
                throw new SettingException(
                        "id: --id is a position in the list of members that --cluster"
                                + " gives, but --cluster is missing");
            }
            return "localhost";
        }
        conflicts(cluster, "name", "initial-cluster", "initial-advertise-peer-urls");
        String[] urls = cluster.value().split(",", -1);
        int own = position(id, urls.length);
        var initialCluster = new StringBuilder();
        for (int position = 1; position <= urls.length; position++) {
            String separator = position == 1 ? "" : ",";
            initialCluster.append(separator + "node" + position + "=" + urls[position - 1]);
        }
        String ownUrl = urls[own - 1];
        set("name", "node" + own, cluster);
        set("initial-cluster", initialCluster.toString(), cluster);
        set("initial-advertise-peer-urls", ownUrl, cluster);
        URI url = URI.create(ownUrl);
        String host = UrlHosts.host(url);
        if (!settings.containsKey("listen-peer-urls")) {
            String bind = BINDABLE.matcher(host).matches() ? host : "0.0.0.0";
            String listen = "%s://%s:%d".formatted(url.getScheme(), bind, UrlHosts.port(url));
            set("listen-peer-urls", listen, cluster);
        }
        return host;
    }

    private static int position(GivenSetting id, int members) {
        if (id == null) {
            if (members == 1) {
                return 1;
            }
            throw new SettingException(
                    ("id: --cluster lists %d members; use --id to say which one this"
                                    + " is, from 1 to %d")
                            .formatted(members, members));
        }
        int own = Integer.parseInt(id.value());
        if (own > members) {
            throw new SettingException(
                    "id: %d (from %s) is out of range: --cluster lists %d members"
                            .formatted(own, id.origin(), members));
        }
        return own;
    }

    private void clients(String host) {
        GivenSetting port = settings.remove("port");
        GivenSetting address = settings.remove("grpc-addr");
        GivenSetting reason = address != null ? address : port;
        if (reason == null) {
            return;
        }
        conflicts(reason, "listen-client-urls");
        String portUrl =
                port == null
                        ? null
                        : clientScheme() + "://localhost:" + portNumber(port, port.value());
        String listen = address == null ? portUrl : listenUrl(address);
        boolean both = address != null && port != null && !samePort(listen, portUrl);
        set("listen-client-urls", both ? listen + "," + portUrl : listen, reason);
        if (!settings.containsKey("advertise-client-urls")) {
            set("advertise-client-urls", advertised(listen, host), reason);
        }
    }

    private static boolean samePort(String left, String right) {
        return URI.create(left).getPort() == URI.create(right).getPort();
    }

    private String listenUrl(GivenSetting address) {
        Matcher parts = ADDRESS.matcher(address.value());
        if (!parts.matches()) {
            throw bad(address, "host:port or :port");
        }
        String host = parts.group(1).isEmpty() ? "0.0.0.0" : parts.group(1);
        return clientScheme() + "://" + host + ":" + portNumber(address, parts.group(2));
    }

    /** A certificate implies TLS. */
    private String clientScheme() {
        GivenSetting automatic = settings.get("auto-tls");
        boolean tls =
                settings.containsKey("cert-file")
                        || (automatic != null && Boolean.parseBoolean(automatic.value()));
        return tls ? "https" : "http";
    }

    /** Clients cannot connect to "all interfaces", so the member advertises its own host. */
    private static String advertised(String listen, String host) {
        return listen.replace("//0.0.0.0:", "//" + host + ":")
                .replace("//[::]:", "//" + host + ":");
    }

    private static String portNumber(GivenSetting given, String text) {
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > PORT_MAX) {
            throw bad(given, "a port from 0 to " + PORT_MAX);
        }
        return text;
    }

    private static SettingException bad(GivenSetting given, String allowed) {
        return new SettingException(
                "%s: bad value \"%s\" (from %s); allowed: %s"
                        .formatted(given.setting().name(), given.value(), given.origin(), allowed));
    }

    private void conflicts(GivenSetting shortForm, String... names) {
        for (String name : names) {
            GivenSetting other = settings.get(name);
            if (other != null) {
                throw new SettingException(
                        ("%s (from %s) cannot be combined with %s (from %s), because it"
                                        + " sets the same value")
                                .formatted(
                                        shortForm.setting().name(),
                                        shortForm.origin(),
                                        name,
                                        other.origin()));
            }
        }
    }

    private void set(String name, String value, GivenSetting reason) {
        Setting setting = SettingsTable.named(name);
        settings.put(name, GivenSetting.of(setting, value, reason.origin()));
    }
}
