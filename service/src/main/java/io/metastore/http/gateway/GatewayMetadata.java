package io.metastore.http.gateway;

import io.grpc.Metadata;
import io.vertx.core.MultiMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Creates the metadata of a call from HTTP headers: the token, the client API version, the trace,
 * and every header named {@code Grpc-Metadata-<key>}.
 */
final class GatewayMetadata {
    /**
     * Marks calls from the gateway. The TLS certificate is then not the caller's and must not
     * identify the user.
     */
    static final Metadata.Key<String> FROM_GATEWAY =
            Metadata.Key.of("grpcgateway-accept", Metadata.ASCII_STRING_MARSHALLER);

    private static final String PREFIX = "grpc-metadata-";
    private static final Set<String> PASSED_ON =
            Set.of("authorization", "client-api-version", "traceparent", "tracestate");
    private static final String PASSWORD = "Basic ";
    private static final Pattern KEY = Pattern.compile("[0-9a-z_.-]+");

    private GatewayMetadata() {}

    static Metadata of(MultiMap headers) {
        Metadata metadata = new Metadata();
        boolean fromPage = headers.contains("origin") || headers.contains("sec-fetch-site");
        for (Map.Entry<String, String> header : headers) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (PASSED_ON.contains(name)) {
                if (!fromPage || !isPassword(header.getValue())) {
                    put(metadata, name, header.getValue());
                }
            } else if (name.startsWith(PREFIX)) {
                put(metadata, name.substring(PREFIX.length()), header.getValue());
            }
        }
        String accept = headers.get("accept");
        metadata.discardAll(FROM_GATEWAY);
        metadata.put(FROM_GATEWAY, accept == null ? "*/*" : accept);
        return metadata;
    }

    /**
     * Browsers add passwords that they know to the requests of every page, including those of other
     * sites. So they do not count here; pages can use tokens.
     */
    private static boolean isPassword(String authorization) {
        return authorization.regionMatches(true, 0, PASSWORD, 0, PASSWORD.length());
    }

    private static void put(Metadata metadata, String key, String value) {
        // Reserved and binary keys cannot be sent as HTTP headers.
        boolean passes =
                KEY.matcher(key).matches() && !key.startsWith("grpc-") && !key.endsWith("-bin");
        if (passes) {
            metadata.put(Metadata.Key.of(key, Metadata.ASCII_STRING_MARSHALLER), value);
        }
    }
}
