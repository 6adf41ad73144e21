package io.metastore.client.grpc;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines when to renew a token. */
final class TokenLife {
    /** Simple tokens do not say when they expire. By default, they live for five minutes. */
    static final Duration SIMPLE = Duration.ofMinutes(2);

    private static final Pattern JWT = Pattern.compile("[^.]+\\.([^.]+)\\.[^.]+");
    private static final Pattern EXPIRY = Pattern.compile("\"exp\"\\s*:\\s*(\\d+)");

    private TokenLife() {}

    /** The time after which a new token must be renewed: half of its life. */
    static Duration renewAfter(String token) {
        Matcher jwt = JWT.matcher(token);
        if (jwt.matches()) {
            Matcher expiry = EXPIRY.matcher(decoded(jwt.group(1)));
            if (expiry.find()) {
                Instant end = Instant.ofEpochSecond(Long.parseLong(expiry.group(1)));
                Duration half = Duration.between(Instant.now(), end).dividedBy(2);
                // With a clock that is ahead, each call would sign in again.
                return half.isNegative() ? SIMPLE : half;
            }
        }
        return SIMPLE;
    }

    /** Simple tokens also contain a dot, but are no base64. */
    private static String decoded(String part) {
        try {
            return new String(Base64.getUrlDecoder().decode(part), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
