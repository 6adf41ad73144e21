package io.metastore.app.sources;

import io.metastore.settings.Setting;
import io.metastore.settings.ValueType;
import java.util.Map;

/** A value for each setting that is allowed and, where it can be, not the default. */
final class SettingSamples {
    private static final Map<String, String> TEXTS =
            Map.of(
                    "port",
                    "1",
                    "proxy-protocol-from",
                    "10.0.0.0/24",
                    "cipher-suites",
                    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                    "grpc-addr",
                    ":1",
                    "feature-gates",
                    "LeaseCheckpoint=true",
                    "auto-compaction-retention",
                    "5",
                    "log-outputs",
                    "metastore.log",
                    // Any file that exists will do.
                    "auth-token",
                    "jwt,priv-key=pom.xml,sign-method=HS256",
                    // The first member of a list; how many there are is for the id to say.
                    "cluster",
                    "http://127.0.0.1:1",
                    "listen-client-http-urls",
                    "http://127.0.0.1:1");

    private SettingSamples() {}

    static String of(Setting<?> setting) {
        if (TEXTS.containsKey(setting.name())) {
            return TEXTS.get(setting.name());
        }
        ValueType type = setting.type();
        if (type instanceof ValueType.Flag) {
            return setting.defaultText().equals("true") ? "false" : "true";
        }
        if (type instanceof ValueType.Whole whole) {
            return setting.defaultText().isEmpty() || setting.isDefault("" + whole.max())
                    ? "" + Math.max(whole.min(), 1)
                    : "" + (Long.parseLong(setting.defaultText()) + 1);
        }
        if (type instanceof ValueType.Choice choice) {
            return choice.words().get(choice.words().size() - 1);
        }
        if (type instanceof ValueType.Span) {
            return "90s";
        }
        return type instanceof ValueType.Urls ? "http://127.0.0.1:1" : "x";
    }
}
