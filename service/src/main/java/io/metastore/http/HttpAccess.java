package io.metastore.http;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Access rules for HTTP requests.
 *
 * @param corsOrigins allowed CORS origins, {@code *} for all. Without any, pages may only read the
 *     paths that have no keys
 * @param hosts allowed host names for requests without TLS, {@code *} for all
 */
public record HttpAccess(Set<String> corsOrigins, Set<String> hosts) {
    private static final String ALL = "*";

    public HttpAccess {
        corsOrigins = Set.copyOf(corsOrigins);
        hosts = Set.copyOf(hosts);
    }

    /** The allowed origin for the response to a request from that origin, or null. */
    @Nullable String allowedOrigin(@Nullable String origin) {
        if (corsOrigins.isEmpty() || corsOrigins.contains(ALL)) {
            return ALL;
        }
        return origin != null && corsOrigins.contains(origin) ? origin : null;
    }

    /** Whether a page may call the gateway. A browser names no origin when it only reads. */
    boolean allowsPage(@Nullable String origin) {
        return corsOrigins.contains(ALL) || (origin != null && corsOrigins.contains(origin));
    }

    boolean allowsHost(String host) {
        return hosts.isEmpty() || hosts.contains(ALL) || hosts.contains(host);
    }
}
