package io.metastore.rest.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.metastore.jdk.Digests;
import io.metastore.message.ClientTls;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The token of a user in a browser, in two halves of which neither tells anything alone.
 *
 * <p>Browsers send a cookie to all ports of its host, so a program at localhost:8080 gets that of
 * localhost:2379. The cookie therefore has the token only combined with a random <em>mask</em>. The
 * page keeps the mask in the storage of its origin, which other ports cannot read, and scripts
 * cannot read the cookie.
 */
public final class SessionCookie {
    /**
     * The header that our own pages send with every request. It has the mask, if they have got one
     * in the same header of a sign-in.
     */
    public static final String PAGE_HEADER = "Metastore-Console";

    /** The link of a download can send no header, so its query ends with the mask. */
    private static final String MASK_PARAMETER = "console-mask=";

    private static final Pattern MASK_IN_LINK =
            Pattern.compile("[?&]" + MASK_PARAMETER + "([\\w-]+)$");

    private static final SecureRandom RANDOM = new SecureRandom();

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

    /** The target of a request, as if its link had no mask. */
    static String withoutMask(String uri) {
        return uri.contains(MASK_PARAMETER) ? MASK_IN_LINK.matcher(uri).replaceFirst("") : uri;
    }

    private static @Nullable String sent(HttpServerRequest request) {
        Cookie cookie = request.getCookie(name(request));
        if (cookie == null) {
            return null;
        }
        byte[] masked = decode(cookie.getValue());
        byte[] mask = decode(mask(request));
        return masked.length == 0 || masked.length != mask.length
                ? null
                : new String(combine(masked, mask), UTF_8);
    }

    private static String mask(HttpServerRequest request) {
        Matcher link = MASK_IN_LINK.matcher(request.uri());
        return request.method().equals(HttpMethod.GET) && link.find()
                ? link.group(1)
                : Objects.requireNonNullElse(request.getHeader(PAGE_HEADER), "");
    }

    /** Lets the response give the browser a token, or take it away if it is empty. */
    public static void give(HttpServerRequest request, String token) {
        byte[] plain = token.getBytes(UTF_8);
        byte[] mask = new byte[plain.length];
        RANDOM.nextBytes(mask);
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        String cookie =
                name(request)
                        + "="
                        + encoder.encodeToString(combine(plain, mask))
                        + "; Path=/; HttpOnly; SameSite=Strict"
                        + (ClientTls.isOn(request) ? "; Secure" : "")
                        + (token.isEmpty() ? "; Max-Age=0" : "");
        request.response()
                .putHeader("Set-Cookie", cookie)
                .putHeader(PAGE_HEADER, encoder.encodeToString(mask));
    }

    /** Puts the mask on, or takes it off. */
    private static byte[] combine(byte[] bytes, byte[] mask) {
        byte[] result = new byte[bytes.length];
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte) (bytes[i] ^ mask[i]);
        }
        return result;
    }

    private static byte[] decode(String text) {
        try {
            return Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException notOurs) {
            return new byte[0];
        }
    }

    /** Each port has its own mask, so a sign-in at one must not replace the cookie of another. */
    private static String name(HttpServerRequest request) {
        HostAndPort authority = request.authority();
        String port = authority == null || authority.port() < 0 ? "" : "-" + authority.port();
        return (ClientTls.isOn(request) ? SECURE_NAME : NAME) + port;
    }
}
