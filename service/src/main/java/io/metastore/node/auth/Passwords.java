package io.metastore.node.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.node.access.Credentials.Password;
import io.metastore.node.access.Origin;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/**
 * Hashes and checks passwords with bcrypt, in the format of etcd. This is slow on purpose, so a
 * separate thread does it. Stages complete on that thread. Any thread.
 */
final class Passwords {
    /**
     * bcrypt ignores everything after these bytes, so longer passwords are rejected, as in etcd.
     */
    static final int PASSWORD_BYTES_MAX = 72;

    private static final String VERSION = "2a";
    private static final int SALT_BYTES = 16;

    /** The library also takes other digits than these. */
    private static final Pattern COST = Pattern.compile("\\$2.?\\$([^$]*)");

    /**
     * All tenants share the thread. Each step doubles the time of a check, which is a quarter of a
     * second here.
     */
    private static final int TENANT_COST_MAX = 12;

    private boolean ofTenant;
    private final int cost;
    private final PasswordTurns turns;
    private final RecentPasswords recent;
    private final LongSupplier randomLongs;

    /**
     * @param cost the base-2 logarithm of the rounds of new hashes
     */
    Passwords(int cost, PasswordTurns turns, RecentPasswords recent, LongSupplier randomLongs) {
        this.cost = cost;
        this.turns = turns;
        this.recent = recent;
        this.randomLongs = randomLongs;
    }

    /**
     * Hashes a new password. Returns the hash in Base64, as commands contain it.
     *
     * @param origin the client that waits for it
     */
    CompletionStage<String> hash(String password, Origin origin) {
        byte[] bytes = password.getBytes(UTF_8);
        if (bytes.length > PASSWORD_BYTES_MAX) {
            throw EtcdError.PASSWORD_TOO_LONG.exception();
        }
        CompletableFuture<String> hash = new CompletableFuture<>();
        turns.add(
                origin.host(),
                () -> {
                    String text = OpenBSDBCrypt.generate(VERSION, bytes, salt(), cost);
                    return hash.complete(Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
                });
        return hash;
    }

    /** From now on, costly hashes are not checked. */
    void shareThread() {
        ofTenant = true;
    }

    boolean isTooCostly(ByteString hash) {
        return ofTenant && isTooCostly(hash.toStringUtf8(), cost);
    }

    /** Whether a tenant must not have a hash, at a member whose own have this cost. */
    static boolean isTooCostly(String hash, int ownCost) {
        Matcher start = COST.matcher(hash);
        return start.lookingAt()
                && (!start.group(1).matches("[0-9]{2}")
                        || Integer.parseInt(start.group(1)) > Math.max(TENANT_COST_MAX, ownCost));
    }

    boolean remembers(ByteString hash, Password sent) {
        return recent.contains(hash, sent.secret());
    }

    private byte[] salt() {
        return ByteBuffer.allocate(SALT_BYTES)
                .putLong(randomLongs.getAsLong())
                .putLong(randomLongs.getAsLong())
                .array();
    }

    /**
     * Checks a password. A correct password is remembered for a while, so that clients that send it
     * with every request get an immediate answer.
     *
     * @param origin the client that sent it
     */
    CompletionStage<Boolean> matches(ByteString hash, Password sent, Origin origin) {
        String password = sent.secret();
        if (recent.contains(hash, password)) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        turns.add(
                origin.host() + " " + sent.user(),
                () -> {
                    // Another client may have sent the same one in the meantime.
                    boolean right = recent.contains(hash, password) || isRight(hash, password);
                    if (right) {
                        recent.add(hash, password);
                    }
                    answer.complete(right);
                    return right;
                });
        return answer;
    }

    private static boolean isRight(ByteString hash, String password) {
        try {
            return OpenBSDBCrypt.checkPassword(hash.toStringUtf8(), password.getBytes(UTF_8));
        } catch (RuntimeException e) {
            // The hash is not one of bcrypt, so no password matches it.
            return false;
        }
    }
}
