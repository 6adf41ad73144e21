package io.metastore.app.config;

import java.net.URI;
import java.util.Optional;

/**
 * URLs of sockets in the file system. As etcd's clients do, takes what follows {@code unix://} for
 * the path: three slashes begin an absolute one, {@code unix://localhost:2379} is a file of that
 * name in the working directory. {@code unixs://} is the same with TLS.
 */
public final class UnixSocket {
    private UnixSocket() {}

    /** Whether the URL is of a socket in the file system. */
    public static boolean is(URI url) {
        return "unix".equals(url.getScheme()) || "unixs".equals(url.getScheme());
    }

    /** Where that socket is. Always names a directory, because Quarkus looks for it. */
    public static String path(URI url) {
        String path = url.toString().substring(url.getScheme().length() + "://".length());
        return path.contains("/") ? path : "./" + path;
    }

    /** The socket at which systemd waits for this process to start, if it does. */
    public static Optional<String> ofServiceManager() {
        return Optional.ofNullable(System.getenv("NOTIFY_SOCKET")).filter(name -> !name.isEmpty());
    }
}
