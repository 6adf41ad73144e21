package io.metastore.app.config;

import static io.metastore.settings.AuthFlags.AUTH_TOKEN;
import static io.metastore.settings.AuthFlags.AUTH_TOKEN_TTL;
import static io.metastore.settings.AuthFlags.BCRYPT_COST;
import static io.metastore.settings.OwnFlags.AUDIT_LOG;
import static io.metastore.settings.OwnFlags.MAX_WAITING_PASSWORDS;

import io.metastore.node.auth.AuthSettings;
import io.metastore.node.auth.JwtSettings;
import io.metastore.settings.SettingException;
import io.metastore.settings.SettingValues;
import io.metastore.text.GoDuration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the settings for users, tokens and the audit log. */
final class AccessMapping {
    private static final String TTL_DEFAULT = "5m";
    private static final int TTL_SECONDS_DEFAULT = 300;
    private static final int BCRYPT_COST_DEFAULT = 10;
    private static final int BCRYPT_COST_MIN = 4;
    private static final int BCRYPT_COST_MAX = 31;

    private AccessMapping() {}

    static AuthSettings auth(SettingValues values) {
        return new AuthSettings(
                1000 * tokenTtlSeconds(values.get(AUTH_TOKEN_TTL)),
                bcryptCost(values.get(BCRYPT_COST)),
                jwt(values.get(AUTH_TOKEN)),
                values.get(MAX_WAITING_PASSWORDS));
    }

    static NodeConfig.@Nullable Audit audit(SettingValues values) {
        return values.get(AUDIT_LOG)
                .map(file -> new NodeConfig.Audit(file, LoggingMapping.rotation(values)))
                .orElse(null);
    }

    static long tokenTtlSeconds(long given) {
        return given == 0 ? TTL_SECONDS_DEFAULT : given;
    }

    static int bcryptCost(long given) {
        return given < BCRYPT_COST_MIN || given > BCRYPT_COST_MAX
                ? BCRYPT_COST_DEFAULT
                : (int) given;
    }

    /** Returns null for simple tokens. */
    private static @Nullable JwtSettings jwt(String token) {
        try {
            TokenOptions parsed = TokenOptions.parse(token);
            if (parsed.type().equals("simple")) {
                return null;
            }
            Map<String, String> options = parsed.options();
            return JwtSettings.load(
                    options.getOrDefault("sign-method", ""),
                    path(options.get("priv-key")),
                    path(options.get("pub-key")),
                    GoDuration.parse(options.getOrDefault("ttl", TTL_DEFAULT)).toMillis());
        } catch (IOException | IllegalArgumentException e) {
            throw new SettingException("auth-token: " + e.getMessage());
        }
    }

    private static @Nullable Path path(@Nullable String file) {
        return file == null ? null : Path.of(file);
    }
}
