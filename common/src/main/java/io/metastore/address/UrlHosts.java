package io.metastore.address;

import java.net.URI;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads the host and the port of a URL. {@link URI} knows neither if the name is not one of RFC
 * 2396, such as {@code stack_etcd}, which Docker makes and etcd accepts.
 */
public final class UrlHosts {
    /** With a letter or an underscore, so that a mistyped IP address is no name. */
    private static final Pattern NAME_AND_PORT =
            Pattern.compile("(?=.*[A-Za-z_])((?:[\\w-]+\\.)*[\\w-]+\\.?)(?::(\\d{1,5}))?");

    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)(.*\\.)?localhost\\.?|127(\\.\\d{1,3}){3}|\\[[0:]*:0*1]");

    private UrlHosts() {}

    /** Whether a {@link #host} always means the machine that uses it. Asks no name server. */
    public static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    /** The name or IP address, with the brackets of IPv6; an empty text if there is none. */
    public static String host(URI url) {
        return url.getHost() != null
                ? url.getHost()
                : parts(url).map(parts -> parts.group(1)).orElse("");
    }

    /** The port; -1 if there is none. */
    public static int port(URI url) {
        return url.getHost() != null
                ? url.getPort()
                : parts(url).map(parts -> parts.group(2)).map(Integer::parseInt).orElse(-1);
    }

    private static Optional<MatchResult> parts(URI url) {
        return Optional.ofNullable(url.getRawAuthority())
                .map(NAME_AND_PORT::matcher)
                .flatMap(parts -> parts.matches() ? Optional.of(parts) : Optional.empty());
    }
}
