package io.metastore.app.sources;

import static io.metastore.settings.DiscoveryFlags.DISCOVERY_USER;
import static io.metastore.settings.OwnFlags.CLIENT_CERT_ALLOWED_CN;
import static io.metastore.settings.SecurityFlags.CLIENT_CERT_ALLOWED_HOSTNAME;
import static io.metastore.settings.SecurityFlags.PEER_CERT_ALLOWED_CN;
import static io.metastore.settings.SecurityFlags.PEER_CERT_ALLOWED_HOSTNAME;

import io.metastore.text.NearestName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Maps the keys of etcd's configuration file to settings. Ignores case. */
final class FileKeys {
    /** Prefixes that turn the keys of a section into flag names. */
    private static final Map<String, String> SECTIONS =
            Map.of(
                    "client-transport-security", "",
                    "peer-transport-security", "peer-",
                    "socket-options", "socket-",
                    "discovery-config", "discovery-",
                    "discovery-config.client", "discovery-",
                    "discovery-config.client.secure", "discovery-",
                    "discovery-config.client.auth", "discovery-");

    /** Keys in sections that differ from the flag's name. */
    private static final Map<String, String> RENAMED =
            Map.of(
                    "client-transport-security.allowed-cn", CLIENT_CERT_ALLOWED_CN.name(),
                    "client-transport-security.allowed-hostname",
                            CLIENT_CERT_ALLOWED_HOSTNAME.name(),
                    "peer-transport-security.allowed-cn", PEER_CERT_ALLOWED_CN.name(),
                    "peer-transport-security.allowed-hostname", PEER_CERT_ALLOWED_HOSTNAME.name(),
                    "discovery-config.client.auth.username", DISCOVERY_USER.name());

    private FileKeys() {}

    /** Whether a key is a section. */
    static boolean isSection(String key) {
        return SECTIONS.containsKey(key.toLowerCase(Locale.ROOT));
    }

    /** The section that an unknown key with keys below it probably stands for. */
    static Optional<String> nearestSection(String key) {
        return NearestName.of(key.toLowerCase(Locale.ROOT), SECTIONS.keySet());
    }

    /** As {@link #setting}, but it reads underscores as dashes, and mends the renamed keys. */
    static String probableSetting(String section, String name) {
        String plain = name.toLowerCase(Locale.ROOT).replace('_', '-');
        return setting(
                section
                        + NearestName.of(plain, List.of("allowed-cn", "allowed-hostname"))
                                .orElse(plain));
    }

    /** The name of the setting, if it exists. Sections and keys are separated by dots. */
    static String setting(String key) {
        String plain = key.toLowerCase(Locale.ROOT);
        int dot = plain.lastIndexOf('.');
        if (dot < 0) {
            return plain;
        }
        String flag = SECTIONS.getOrDefault(plain.substring(0, dot), "") + plain.substring(dot + 1);
        return RENAMED.getOrDefault(plain, flag);
    }
}
