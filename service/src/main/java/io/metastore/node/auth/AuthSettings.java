package io.metastore.node.auth;

import org.jspecify.annotations.Nullable;

/**
 * The settings of signing in.
 *
 * @param tokenTtlMillis how long a token stays valid after it was last used
 * @param bcryptCost the base-2 logarithm of the rounds that hashing a password takes
 * @param jwt how JSON Web Tokens are signed; null for simple tokens
 * @param waitingPasswordsMax passwords of one client that may wait to be checked
 */
public record AuthSettings(
        long tokenTtlMillis, int bcryptCost, @Nullable JwtSettings jwt, int waitingPasswordsMax) {
    /** The defaults of etcd. */
    public static final AuthSettings DEFAULT = new AuthSettings(300_000, 10, null, 100);

    public AuthSettings withWaitingPasswordsMax(int max) {
        return new AuthSettings(tokenTtlMillis, bcryptCost, jwt, max);
    }
}
