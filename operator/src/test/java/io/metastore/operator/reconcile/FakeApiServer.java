package io.metastore.operator.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * A Kubernetes API server that stores objects by their path. Supports get, list, create, delete and
 * patch. Every patch is a JSON merge, and lists ignore selectors. Watches stay silent.
 */
public final class FakeApiServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int NOT_FOUND = 404;
    private static final int HANG_MILLIS = 120_000;

    static {
        // Otherwise, each response waits for a delayed acknowledgement of its headers.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final Map<String, ObjectNode> objects = new ConcurrentSkipListMap<>();
    private final Clock clock;
    private final HttpServer server;
    private int created;
    private int version;

    /** A status is refused if it has one of these fields, as with an older definition. */
    public final Set<String> undeclared = new CopyOnWriteArraySet<>();

    /** Changes are refused if their path contains one of these. */
    public final Set<String> rejected = new CopyOnWriteArraySet<>();

    /** The HTTP status with which those changes are refused. */
    public volatile int rejectionCode = HttpURLConnection.HTTP_FORBIDDEN;

    public FakeApiServer(Clock clock) throws IOException {
        this.clock = clock;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    public Config config() {
        return new ConfigBuilder()
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .withRequestRetryBackoffLimit(0)
                .withConnectionTimeout(HANG_MILLIS)
                .withRequestTimeout(HANG_MILLIS)
                .build();
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (!exchange.getRequestMethod().equals("GET")
                && rejected.stream().anyMatch(path::contains)) {
            reject(exchange, rejectionCode, "denied by a policy");
            return;
        }
        if (exchange.getRequestURI().toString().contains("watch=true")) {
            watch(exchange);
            return;
        }
        for (String field : undeclared) {
            if (path.endsWith("/status") && read(body).path("status").has(field)) {
                reject(
                        exchange,
                        HttpURLConnection.HTTP_INTERNAL_ERROR,
                        ".status.%s: field not declared in schema".formatted(field));
                return;
            }
        }
        boolean dryRun = exchange.getRequestURI().toString().contains("dryRun=");
        ObjectNode answer =
                switch (exchange.getRequestMethod()) {
                    case "POST" -> dryRun ? read(body) : create(path, read(body));
                    case "PATCH" -> patch(path.replaceFirst("/status$", ""), read(body));
                    case "DELETE" -> objects.remove(path);
                    default -> isObject(path) ? objects.get(path) : list(path);
                };
        byte[] text = answer == null ? new byte[0] : JSON.writeValueAsBytes(answer);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(
                answer == null ? NOT_FOUND : 200, answer == null ? -1 : text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    /** A client that gets no WebSocket asks for a stream, which stays open. */
    private static void watch(HttpExchange exchange) throws IOException {
        if (exchange.getRequestHeaders().containsKey("Upgrade")) {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        } else {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
        }
    }

    private static void reject(HttpExchange exchange, int code, String message) throws IOException {
        byte[] text =
                JSON.writeValueAsBytes(
                        Map.of(
                                "apiVersion",
                                "v1",
                                "kind",
                                "Status",
                                "code",
                                code,
                                "message",
                                message));
        exchange.sendResponseHeaders(code, text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    private static ObjectNode read(byte[] body) {
        try {
            return (ObjectNode) JSON.readTree(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a path such as {@code …/namespaces/team/pods/demo-0} names a single object. */
    private static boolean isObject(String path) {
        return path.replaceFirst("^/(api|apis/[^/]+)/[^/]+/(namespaces/[^/]+/)?", "").contains("/");
    }

    private ObjectNode list(String path) {
        ObjectNode list = JSON.createObjectNode().put("kind", "List").put("apiVersion", "v1");
        list.putObject("metadata").put("resourceVersion", String.valueOf(version));
        var items = list.putArray("items");
        objects.forEach(
                (name, object) -> {
                    String anywhere = name.replaceFirst("/namespaces/[^/]+", "");
                    if (name.startsWith(path + "/") || anywhere.startsWith(path + "/")) {
                        items.add(object);
                    }
                });
        return list;
    }

    private ObjectNode create(String path, ObjectNode object) {
        created++;
        ObjectNode metadata = object.withObject("/metadata");
        String generated = metadata.path("generateName").asText() + created;
        metadata.put("name", metadata.path("name").asText(generated));
        metadata.put("uid", "uid-" + created);
        metadata.put("resourceVersion", String.valueOf(++version));
        metadata.put(
                "creationTimestamp", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        objects.put(path + "/" + metadata.path("name").asText(), object);
        return object;
    }

    private ObjectNode patch(String path, ObjectNode change) {
        ObjectNode present = objects.get(path);
        if (present == null) {
            return create(path.substring(0, path.lastIndexOf('/')), change);
        }
        merge(present, change);
        present.withObject("/metadata").put("resourceVersion", String.valueOf(++version));
        return present;
    }

    private static void merge(ObjectNode target, ObjectNode change) {
        for (Map.Entry<String, JsonNode> field : change.properties()) {
            if (field.getValue().isObject() && target.path(field.getKey()).isObject()) {
                merge((ObjectNode) target.get(field.getKey()), (ObjectNode) field.getValue());
            } else if (field.getValue().isNull()) {
                target.remove(field.getKey());
            } else {
                target.set(field.getKey(), field.getValue());
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
