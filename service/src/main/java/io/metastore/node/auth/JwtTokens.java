package io.metastore.node.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.auth.Account;
import io.metastore.auth.AuthState;
import io.metastore.command.Author;
import io.metastore.jdk.Digests;
import io.metastore.node.access.Principal;
import io.metastore.sharing.SharedCache;
import java.security.Key;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.lang.JoseException;

/**
 * JSON Web Tokens with the claims of etcd. A token is limited to the auth revision at which it was
 * issued, so its user must sign in again after each change of users and roles. Any thread.
 */
final class JwtTokens implements Tokens {
    /** About what a verified token takes, besides its text and the name of the user in it. */
    private static final int VERIFIED_BYTES = 272;

    private static final String USER = "username";
    private static final String REVISION = "revision";

    /**
     * Not a claim of etcd, and missing in tokens of other issuers. Without it, a token of root
     * would outlive the password, because the auth revision only limits access to keys.
     */
    private static final String CREDENTIAL = "credential";

    /** All tenants have the same key. This claim is missing for "default". */
    private static final String TENANT = "tenant";

    /**
     * @param id the digest of its claims, because a signature can be written in several ways
     */
    private record Verified(Principal principal, long expiryMillis, ByteString id) {}

    private final JwtSettings settings;
    private final String realm;
    private final TokenUses uses;
    private final LongSupplier wallMillis;

    /** Tokens are remembered, because checking a signature takes long. */
    private final SharedCache.Part<String, Verified> verified;

    JwtTokens(
            JwtSettings settings,
            LongSupplier wallMillis,
            String realm,
            SharedCache.Share cache,
            TokenUses uses) {
        this.uses = uses;
        verified = cache.newPart(Verified.class);
        this.realm = realm;
        this.settings = settings;
        this.wallMillis = wallMillis;
    }

    @Override
    public CompletionStage<Void> ready(Executor executor) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public String issue(AuthState state, Account account) {
        Key key = settings.signingKey();
        if (key == null) {
            throw EtcdError.TOKEN_KEY_VERIFY_ONLY.exception();
        }
        JwtClaims claims = new JwtClaims();
        claims.setStringClaim(USER, account.user().getName().toStringUtf8());
        if (!realm.isEmpty()) {
            claims.setStringClaim(TENANT, realm);
        }
        claims.setClaim(REVISION, state.revision());
        claims.setClaim(CREDENTIAL, account.credential());
        // A user who signs out and in again within a second must get another token.
        claims.setJwtId(Long.toHexString(wallMillis.getAsLong()));
        claims.setExpirationTime(
                NumericDate.fromMilliseconds(wallMillis.getAsLong() + settings.ttlMillis()));
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(settings.method());
        token.setHeader("typ", "JWT");
        token.setPayload(claims.toJson());
        token.setKey(key);
        // As in etcd, the administrator decides about the length of the key.
        token.setDoKeyValidation(false);
        try {
            return token.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException("the key for tokens cannot sign them", e);
        }
    }

    @Override
    public Principal verify(AuthState state, String text) {
        long now = wallMillis.getAsLong();
        Verified token = verified.get(text);
        if (token == null) {
            token = verified(text);
            verified.put(text, token, VERIFIED_BYTES + 2 * text.length());
        }
        if (token.expiryMillis() <= now || uses.hasEnded(token.id())) {
            verified.remove(text);
            throw EtcdError.INVALID_AUTH_TOKEN.exception();
        }
        return token.principal();
    }

    @Override
    public CompletionStage<Void> end(AuthState state, String text, Executor executor) {
        var unused = verify(state, text);
        Verified token = verified(text);
        long expiredMillis = wallMillis.getAsLong() - settings.ttlMillis();
        return uses.end(token.id(), token.expiryMillis(), expiredMillis, executor);
    }

    private Verified verified(String text) {
        try {
            JsonWebSignature token = new JsonWebSignature();
            token.setAlgorithmConstraints(
                    new AlgorithmConstraints(ConstraintType.PERMIT, settings.method()));
            token.setCompactSerialization(text);
            token.setKey(settings.verificationKey());
            token.setDoKeyValidation(false);
            if (!token.verifySignature()) {
                throw EtcdError.INVALID_AUTH_TOKEN.exception();
            }
            return verified(JwtClaims.parse(token.getPayload()));
        } catch (JoseException | InvalidJwtException | MalformedClaimException e) {
            throw EtcdError.INVALID_AUTH_TOKEN.exception();
        }
    }

    private Verified verified(JwtClaims claims) throws MalformedClaimException {
        String user = claims.getStringClaimValue(USER);
        Number revision = claims.getClaimValue(REVISION, Number.class);
        Number credential = claims.getClaimValue(CREDENTIAL, Number.class);
        NumericDate expiry = claims.getExpirationTime();
        if (user == null
                || revision == null
                || !realm.equals(
                        Objects.requireNonNullElse(claims.getStringClaimValue(TENANT), ""))) {
            throw EtcdError.INVALID_AUTH_TOKEN.exception();
        }
        // A revision of 0 would mean that the token has no limit.
        Author author =
                Author.newBuilder()
                        .setUser(user)
                        .setAuthRevision(Math.max(1, revision.longValue()))
                        .setCredential(credential == null ? 0 : credential.longValue())
                        .build();
        byte[] digest = Digests.sha256().digest(claims.getRawJson().getBytes(UTF_8));
        return new Verified(
                new Principal(author),
                expiry == null ? Long.MAX_VALUE : expiry.getValueInMillis(),
                ByteString.copyFrom(digest));
    }
}
