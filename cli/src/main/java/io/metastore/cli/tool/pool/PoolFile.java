package io.metastore.cli.tool.pool;

import io.metastore.api.TenantNames;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.input.YamlFile;
import io.metastore.input.YamlFile.Scalar;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file that describes a pool (docs/pools.md).
 *
 * @param clusters by name, in the order of the file
 * @param addressHost where the host names of all tenants lead; empty to look each one up
 * @param addressCommand empty for none
 */
public record PoolFile(
        Path path,
        Map<String, Cluster> clusters,
        String addressHost,
        int addressPort,
        String addressCommand,
        @Nullable Proxy haproxy) {
    private static final int CLIENT_PORT = 2379;
    private static final int PORT_MAX = 0xffff;
    private static final Pattern ADDRESS =
            Pattern.compile("([A-Za-z0-9.-]*|\\[[0-9A-Fa-f:.]+]):([0-9]{1,5})");

    /**
     * One cluster of the pool.
     *
     * @param health where each member serves {@code /readyz} without TLS; may be empty
     */
    public record Cluster(String name, int line, List<Endpoint> endpoints, List<Endpoint> health) {}

    /**
     * The balancer.
     *
     * @param proxyProtocol whether it names the real clients to the members
     */
    public record Proxy(String bind, Path map, Path socket, boolean proxyProtocol) {}

    /**
     * Reads and checks the file.
     *
     * @throws ToolUsageException with the line that is wrong
     */
    public static PoolFile read(Path path) {
        try {
            var top = Section.of(new Scalar("the file", true, 1), YamlFile.readUnique(path));
            top.allow("clusters", "address", "address-command", "haproxy");
            Proxy haproxy = top.has("haproxy") ? proxy(top.section("haproxy"), path) : null;
            Matcher address =
                    top.has("address")
                            ? address(top.scalar("address"))
                            : haproxy == null ? null : ADDRESS.matcher(haproxy.bind());
            boolean given = address != null && address.matches();
            String host = address != null && given ? address.group(1) : "";
            return new PoolFile(
                    path,
                    clusters(top.section("clusters")),
                    haproxy != null && !top.has("address") && host.matches("|0\\.0\\.0\\.0|\\[::]")
                            ? "127.0.0.1"
                            : host,
                    address != null && given ? Integer.parseInt(address.group(2)) : CLIENT_PORT,
                    top.has("address-command") ? top.scalar("address-command").text() : "",
                    haproxy);
        } catch (IOException e) {
            throw new ToolUsageException("cannot read the pool " + Reasons.of(path, e));
        }
    }

    private static Matcher address(Scalar text) throws IOException {
        Matcher address = ADDRESS.matcher(text.text());
        if (!address.matches() || Integer.parseInt(address.group(2)) > PORT_MAX) {
            throw wrong(text, "expected host:port or :port, not \"%s\"".formatted(text));
        }
        return address;
    }

    private static Proxy proxy(Section section, Path file) throws IOException {
        section.allow("bind", "map", "socket", "proxy-protocol");
        Scalar protocol =
                section.has("proxy-protocol")
                        ? section.scalar("proxy-protocol")
                        : new Scalar("false", true, 0);
        if (!protocol.text().matches("true|false")) {
            throw wrong(protocol, "proxy-protocol must be true or false");
        }
        return new Proxy(
                address(section.scalar("bind")).group(),
                beside(file, section.scalar("map")),
                beside(file, section.scalar("socket")),
                protocol.text().equals("true"));
    }

    /** The path becomes a word of HAProxy's configuration and of its commands. */
    private static Path beside(Path file, Scalar name) throws IOException {
        String path =
                name.text().startsWith("/")
                        ? name.text()
                        : file.toAbsolutePath().getParent() + "/" + name.text();
        if (name.text().isEmpty() || !path.matches("[A-Za-z0-9/._+-]+")) {
            throw wrong(
                    name,
                    "for HAProxy, the path \"%s\" may only have letters, digits and /._+-"
                            .formatted(path));
        }
        return Path.of(path).normalize();
    }

    private static Map<String, Cluster> clusters(Section all) throws IOException {
        Map<String, Cluster> clusters = new LinkedHashMap<>();
        Map<Endpoint, String> owners = new HashMap<>();
        for (Scalar name : all.keys()) {
            if (!TenantNames.isClusterName(name.text())) {
                throw wrong(
                        name, "the name \"%s\" %s".formatted(name, TenantNames.CLUSTER_NAME_RULE));
            }
            Section section = all.section(name.text());
            section.allow("endpoints", "health");
            var cluster =
                    new Cluster(
                            name.text(),
                            name.line(),
                            section.urls("endpoints"),
                            section.has("health") ? section.urls("health") : List.of());
            if (!cluster.health().isEmpty()
                    && cluster.health().size() != cluster.endpoints().size()) {
                throw wrong(
                        section.key("health"),
                        "health needs one URL for each of the endpoints, in the same order");
            }
            for (Endpoint endpoint : cluster.endpoints()) {
                String owner = owners.put(endpoint, name.text());
                if (owner != null) {
                    throw wrong(
                            section.key("endpoints"),
                            "%s is an endpoint of %s already".formatted(endpoint, owner));
                }
            }
            clusters.put(name.text(), cluster);
        }
        return clusters;
    }

    private static IOException wrong(Scalar place, String problem) {
        return new IOException("line %d: %s".formatted(place.line(), problem));
    }

    /** A map of the file, with the key that it belongs to. */
    private record Section(Scalar name, Map<?, ?> values) {
        static Section of(Scalar name, @Nullable Object value) throws IOException {
            if (value instanceof Map<?, ?> map
                    && !map.isEmpty()
                    && map.keySet().stream().allMatch(Scalar.class::isInstance)) {
                return new Section(name, map);
            }
            throw wrong(name, name + " must contain lines like \"key: value\"");
        }

        List<Scalar> keys() {
            return values.keySet().stream().map(Scalar.class::cast).toList();
        }

        void allow(String... known) throws IOException {
            for (Scalar key : keys()) {
                if (!List.of(known).contains(key.text())) {
                    throw wrong(
                            key,
                            "%s has no key \"%s\", only %s"
                                    .formatted(name, key, String.join(", ", known)));
                }
            }
        }

        boolean has(String key) {
            return keys().stream().anyMatch(known -> known.text().equals(key));
        }

        Scalar key(String key) throws IOException {
            return keys().stream()
                    .filter(known -> known.text().equals(key))
                    .findFirst()
                    .orElseThrow(() -> wrong(name, "%s lacks the key %s".formatted(name, key)));
        }

        Section section(String key) throws IOException {
            return of(key(key), YamlFile.get(values, key));
        }

        Scalar scalar(String key) throws IOException {
            if (YamlFile.get(values, key) instanceof Scalar value) {
                return value;
            }
            throw wrong(key(key), key + " needs one value");
        }

        /** A list, or one text with commas. */
        List<Endpoint> urls(String key) throws IOException {
            List<Endpoint> urls = new ArrayList<>();
            for (Object item :
                    YamlFile.get(values, key) instanceof List<?> list
                            ? list
                            : List.of(scalar(key))) {
                if (!(item instanceof Scalar text)) {
                    throw wrong(key(key), key + " must be a list of URLs");
                }
                for (String url : text.text().split(",", -1)) {
                    if (!url.strip().matches("https?://" + ADDRESS.pattern() + "/?")) {
                        throw wrong(
                                text,
                                "expected a URL such as https://10.0.0.1:2379, not \"%s\""
                                        .formatted(url));
                    }
                    try {
                        urls.add(Endpoint.parse(url.strip()));
                    } catch (IllegalArgumentException e) {
                        throw wrong(text, String.valueOf(e.getMessage()));
                    }
                }
            }
            if (urls.isEmpty()) {
                throw wrong(key(key), key + " is empty");
            }
            return urls;
        }
    }

    /** The cluster that a flag names. */
    public Cluster cluster(String flag, String name) {
        Cluster cluster = clusters.get(name);
        if (cluster == null) {
            throw new ToolUsageException(
                    "--%s: %s has no cluster \"%s\", only %s"
                            .formatted(flag, path, name, String.join(", ", clusters.keySet())));
        }
        return cluster;
    }
}
