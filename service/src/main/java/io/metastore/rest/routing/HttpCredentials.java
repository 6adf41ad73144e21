package io.metastore.rest.routing;

import io.metastore.message.ClientTls;
import io.metastore.node.access.Credentials;
import io.metastore.tls.CertificateNames;
import io.vertx.core.http.HttpServerRequest;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** What a request says about its sender. */
public final class HttpCredentials {
    private HttpCredentials() {}

    /**
     * Reads the credentials of a request.
     *
     * @param certificateUsers whether the common name of a client's certificate is the user
     */
    public static Credentials of(HttpServerRequest request, boolean certificateUsers) {
        return Credentials.of(
                SessionCookie.token(request),
                request.getHeader("Authorization"),
                certificateUsers ? certificateName(request) : null);
    }

    private static @Nullable String certificateName(HttpServerRequest request) {
        SSLSession session = ClientTls.trustedSession(request);
        String name = session == null ? "" : CertificateNames.ofPeer(session);
        return name.isEmpty() ? null : name;
    }
}
