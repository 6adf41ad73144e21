package io.metastore.cli.tool;

import io.metastore.address.UrlHosts;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.jdk.HostAddresses;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The client address of a member.
 *
 * @param scheme {@code http}, {@code https} for TLS, or an empty text if the user left it open;
 *     {@code unix} or {@code unixs} for a socket on this machine
 * @param host the path of such a socket
 * @param port 0 for such a socket
 */
public record Endpoint(String scheme, String host, int port) {
    private static final int PORT_MAX = 65535;
    private static final Pattern UNIX = Pattern.compile("(unixs?):(?://)?(.+)");

    /**
     * Parses {@code host:port}, {@code http://host:port}, {@code https://host:port} or {@code
     * unix://path}. Without a host, it is this machine.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static Endpoint parse(String text) {
        String trimmed = text.trim();
        Matcher unix = UNIX.matcher(trimmed);
        if (unix.matches()) {
            return new Endpoint(unix.group(1), unix.group(2), 0);
        }
        boolean open = !trimmed.contains("://");
        String host = trimmed.startsWith(":") ? "localhost" : "";
        URI url = uri(open ? "http://" + host + trimmed : trimmed, text);
        if (!"http".equals(url.getScheme()) && !"https".equals(url.getScheme())) {
            throw wrong(text, "the scheme must be http or https");
        }
        int port = UrlHosts.port(url);
        if (UrlHosts.host(url).isEmpty() || port < 1 || port > PORT_MAX) {
            throw wrong(text, "it needs a host and a port from 1 to 65535");
        }
        return new Endpoint(open ? "" : url.getScheme(), UrlHosts.host(url), port);
    }

    /**
     * The first of a member's client URLs that accepts a connection, or else the first. Blocks if
     * there are several.
     *
     * <p>A later URL is left out if it would drop TLS, or if another member could answer there for
     * this one: because that advertises it too, or because it means "this machine".
     *
     * @throws IllegalArgumentException if one is invalid
     */
    public static Endpoint reachable(Member member, List<Member> all) {
        Endpoint first = parse(member.getClientURLs(0));
        List<Endpoint> later =
                member.getClientURLsList().stream()
                        .skip(1)
                        .filter(
                                url ->
                                        all.stream()
                                                .noneMatch(
                                                        other ->
                                                                other.getID() != member.getID()
                                                                        && other.getClientURLsList()
                                                                                .contains(url)))
                        .map(Endpoint::parse)
                        .filter(
                                each ->
                                        (each.usesTls() || !first.usesTls())
                                                && (first.isLocal() || !each.isLocal()))
                        .toList();
        return later.isEmpty() || first.accepts()
                ? first
                : later.stream().filter(Endpoint::accepts).findFirst().orElse(first);
    }

    private boolean isLocal() {
        return isUnix() || host.matches("localhost|127[.\\d]+|0\\.0\\.0\\.0|\\[::1?]");
    }

    private boolean accepts() {
        return isUnix() ? Files.exists(Path.of(host)) : HostAddresses.accepts(host, port);
    }

    /** The same endpoint with a scheme. */
    public Endpoint orWithTls(boolean tls) {
        return scheme.isEmpty() ? new Endpoint(tls ? "https" : "http", host, port) : this;
    }

    public boolean usesTls() {
        return scheme.equals("https") || scheme.equals("unixs");
    }

    /** Whether it is a socket on this machine. */
    public boolean isUnix() {
        return scheme.startsWith("unix");
    }

    private static URI uri(String url, String text) {
        try {
            return new URI(url);
        } catch (URISyntaxException malformed) {
            throw wrong(text, malformed.getReason());
        }
    }

    private static IllegalArgumentException wrong(String text, String why) {
        return new IllegalArgumentException(
                "an endpoint looks like http://127.0.0.1:2379; in \"%s\" %s".formatted(text, why));
    }

    @Override
    public String toString() {
        return (scheme.isEmpty() ? "" : scheme + "://") + host + (isUnix() ? "" : ":" + port);
    }
}
