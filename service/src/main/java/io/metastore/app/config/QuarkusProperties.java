package io.metastore.app.config;

import static io.metastore.settings.LimitFlags.MAX_CONCURRENT_STREAMS;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** What the framework must know of a node before it starts: address, logging, streams. */
public final class QuarkusProperties {
    private QuarkusProperties() {}

    /** Names and values in the framework's own configuration. */
    public static Map<String, String> of(NodeConfig node) {
        Map<String, String> properties = new LinkedHashMap<>();
        address(node.urls(), properties);
        properties.put(
                "quarkus.http.limits.max-concurrent-streams",
                node.values().get(MAX_CONCURRENT_STREAMS).toString());
        properties.put("quarkus.log.level", level(node.logging().level()));
        // A member has one certificate, whatever name a client asks for. Java would reject a name
        // with an underscore.
        properties.put("jdk.tls.server.disableExtensions", "server_name");
        return properties;
    }

    private static void address(NodeConfig.Urls urls, Map<String, String> properties) {
        boolean sockets =
                Stream.of(urls.listenClientOrHttp(), urls.listenMetrics())
                        .flatMap(List::stream)
                        .anyMatch(UnixSocket::is);
        // Only the native transport knows them; without need nothing native is loaded.
        properties.put("quarkus.vertx.prefer-native-transport", Boolean.toString(sockets));
        boolean notifies = UnixSocket.ofServiceManager().isPresent();
        properties.put("io.netty.transport.noNative", Boolean.toString(!sockets && !notifies));
        URI client = urls.listenClient().get(0);
        if (UnixSocket.is(client)) {
            properties.put("quarkus.http.host-enabled", "false");
            properties.put("quarkus.http.domain-socket-enabled", "true");
            // A dollar sign would begin an expression.
            String path = UnixSocket.path(client).replace("$", "\\$");
            properties.put("quarkus.http.domain-socket", path);
        } else {
            properties.put("quarkus.http.host", client.getHost().replaceAll("[\\[\\]]", ""));
            properties.put("quarkus.http.port", Integer.toString(client.getPort()));
        }
    }

    /** Of everything but MetaStore and what {@code LogOutputs} names. */
    private static String level(String level) {
        return switch (level) {
            case "debug" -> "INFO";
            case "dpanic", "panic" -> "FATAL";
            default -> level.toUpperCase(Locale.ROOT);
        };
    }
}
