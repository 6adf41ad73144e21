package io.metastore.connection;

import io.vertx.core.net.HostAndPort;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Mends the host name of a request over HTTP/2. etcd never reads it, so its clients send some that
 * the transport would reject.
 */
public final class RequestedHost {
    /** Stands for a name that cannot be read. */
    public static final String UNREADABLE = "unreadable.invalid";

    /** etcd's Go client 3.5.0 sends all its endpoints. */
    private static final Pattern ENDPOINTS =
            Pattern.compile("#initially=\\[(?:\\w+://)?([^;/]*).*]");

    private RequestedHost() {}

    static boolean isReadable(CharSequence authority) {
        try {
            return HostAndPort.parseAuthority(authority.toString(), -1) != null;
        } catch (IndexOutOfBoundsException cutOff) {
            return false;
        }
    }

    static String mended(CharSequence authority) {
        Matcher endpoints = ENDPOINTS.matcher(authority);
        String host = endpoints.matches() ? endpoints.group(1) : "";
        return !host.isEmpty() && isReadable(host) ? host : UNREADABLE;
    }
}
