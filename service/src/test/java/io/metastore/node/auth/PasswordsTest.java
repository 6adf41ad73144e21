package io.metastore.node.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.node.ManualTimer;
import io.metastore.node.access.Credentials.Password;
import io.metastore.node.access.Origin;
import io.metastore.sharing.Caches;
import io.metastore.sharing.SharedCache;
import java.util.Base64;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordsTest {
    private static final Origin CLIENT = new Origin("192.0.2.1:5000", "grpc");

    private final ManualTimer thread = new ManualTimer();
    private final SharedCache.Share cache = new SharedCache(1 << 20).newShare();
    private final Passwords passwords =
            new Passwords(
                    4,
                    new PasswordTurns(100, thread, thread::nanoTime),
                    new RecentPasswords(ByteString.copyFromUtf8("key"), thread::nanoTime, cache),
                    () -> 42);

    private <T> T await(CompletionStage<T> stage) {
        thread.runDue();
        return stage.toCompletableFuture().join();
    }

    private boolean matches(ByteString hash, String password) {
        boolean right = await(passwords.matches(hash, new Password("alice", password), CLIENT));
        thread.passMillis(PasswordTurns.PAUSE_MILLIS_MAX);
        return right;
    }

    /** Published test vectors of bcrypt. */
    @ParameterizedTest
    @CsvSource({
        "'', $2a$06$DCq7YPn5Rq63x1Lad4cll.TV4S6ytwfsfvkgY8jIucDrjc8deX1s.",
        "a, $2a$06$m0CrhHm10qJ3lXRY.5zDGO3rS2KdeeWLuGmsfGlMfOxih58VYVfxe"
    })
    void accepts_hashes_of_other_programs(String password, String hash) {
        assertThat(matches(ByteString.copyFromUtf8(hash), password)).isTrue();
        assertThat(matches(ByteString.copyFromUtf8(hash), password + "b")).isFalse();
    }

    @Test
    void new_hashes_have_the_format_of_etcd() {
        String hash = await(passwords.hash("pässword", CLIENT));
        ByteString stored = ByteString.copyFrom(Base64.getDecoder().decode(hash));

        assertThat(stored.toStringUtf8()).startsWith("$2a$04$").hasSize(60);
        assertThat(matches(stored, "pässword")).isTrue();
        assertThat(matches(stored, "password")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "$2a$12$salt, false",
        "$2a$13$salt, true",
        "$2$31$salt, true",
        "$2a$１７$salt, true",
        "$2a$+9$salt, true"
    })
    void a_tenant_has_no_costly_hash_checked(String hash, boolean costly) {
        assertThat(passwords.isTooCostly(ByteString.copyFromUtf8(hash))).isFalse();

        passwords.shareThread();

        assertThat(passwords.isTooCostly(ByteString.copyFromUtf8(hash))).isEqualTo(costly);
    }

    @Test
    void what_is_no_hash_matches_nothing() {
        assertThat(matches(ByteString.copyFromUtf8("none"), "")).isFalse();
    }

    @Test
    void a_right_password_is_remembered_for_a_minute() {
        ByteString hash =
                ByteString.copyFrom(Base64.getDecoder().decode(await(passwords.hash("a", CLIENT))));
        matches(hash, "a");

        Password sent = new Password("alice", "a");
        assertThat(passwords.matches(hash, sent, CLIENT)).isCompletedWithValue(true);
        assertThat(passwords.matches(hash.concat(hash), sent, CLIENT)).isNotCompleted();
        thread.passMillis(60_000);
        assertThat(passwords.matches(hash, sent, CLIENT)).isNotCompleted();
    }

    @Test
    void long_passwords_are_rejected_because_bcrypt_would_cut_them() {
        assertThatThrownBy(() -> passwords.hash("x".repeat(73), CLIENT))
                .hasMessage(EtcdError.PASSWORD_TOO_LONG.message());
        await(passwords.hash("x".repeat(72), CLIENT));
    }

    @Test
    void a_password_that_has_left_the_cache_is_checked_again() {
        ByteString hash =
                ByteString.copyFrom(Base64.getDecoder().decode(await(passwords.hash("a", CLIENT))));
        assertThat(matches(hash, "a")).isTrue();

        Caches.crowdOut(cache);

        assertThat(passwords.matches(hash, new Password("alice", "a"), CLIENT)).isNotCompleted();
    }
}
