package io.metastore.rest.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.metastore.jdk.Digests;
import io.metastore.message.ClientTls;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The token of a user in a browser. Scripts cannot read it, and it counts only together with a
 * header that no foreign page can send, or when the browser says that the page is our own.
 */
public final class SessionCookie {
    /** The header that our own pages send with every request. */
    public static final String PAGE_HEADER = "Metastore-Console";

    /**
     * All tabs of a browser share the cookie. So a page learns the digest of the session that it
     * shows, and names it in this header. After another tab has signed in, it gets 401 and does not
     * act as that user.
     */
    public static final String SESSION_HEADER = "Metastore-Session";

    /** No member accepts it, whereas a request without a token may count as its certificate. */
    private static final String REPLACED = "replaced";

    private static final String NAME = "metastore";

    /** Browsers take a cookie of this name only from the host itself, and only with TLS. */
    private static final String SECURE_NAME = "__Host-metastore";

    private SessionCookie() {}

    /** The token of a request, or null if there is none that counts. */
    public static @Nullable String token(HttpServerRequest request) {
        String expected = request.getHeader(SESSION_HEADER);
        return expected == null || expected.equals(digest(request)) ? sent(request) : REPLACED;
    }

    /** Tells the session of a request from others, without giving its token away. */
    public static String digest(HttpServerRequest request) {
        byte[] token = Objects.requireNonNullElse(sent(request), "").getBytes(UTF_8);
        return HexFormat.of().formatHex(Digests.sha256().digest(token));
    }

    private static @Nullable String sent(HttpServerRequest request) {
        boolean own =
                "1".equals(request.getHeader(PAGE_HEADER))
                        || (request.method().equals(HttpMethod.GET)
                                && "same-origin".equals(request.getHeader("Sec-Fetch-Site")));
        Cookie cookie = own ? request.getCookie(name(request)) : null;
        return cookie == null || cookie.getValue().isEmpty() ? null : cookie.getValue();
    }

    /** The header that gives the browser a token, or takes it away if it is empty. */
    public static String header(HttpServerRequest request, String token) {
        return name(request)
                + "="
                + token
                + "; Path=/; HttpOnly; SameSite=Strict"
                + (ClientTls.isOn(request) ? "; Secure" : "")
                + (token.isEmpty() ? "; Max-Age=0" : "");
    }

    private static String name(HttpServerRequest request) {
        return ClientTls.isOn(request) ? SECURE_NAME : NAME;
    }
}
