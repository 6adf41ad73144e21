package io.metastore.node.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.node.ManualTimer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PasswordTurnsTest {
    private final ManualTimer thread = new ManualTimer();
    private static final int WAITING_MAX = 100;

    private final PasswordTurns turns = new PasswordTurns(WAITING_MAX, thread, thread::nanoTime);
    private final List<String> checked = new ArrayList<>();

    private void add(String client, boolean right) {
        turns.add(
                client,
                () -> {
                    checked.add(client);
                    return right;
                });
    }

    @Test
    void clients_take_turns() {
        for (int i = 0; i < 3; i++) {
            add("a", true);
        }
        add("b", true);
        thread.runDue();

        assertThat(checked).containsExactly("a", "b", "a", "a");
    }

    @Test
    void whoever_guesses_waits_longer_and_longer_and_delays_nobody() {
        for (int i = 0; i < 10; i++) {
            add("guesser", false);
        }
        thread.passMillis(PasswordTurns.PAUSE_MILLIS_MIN + 2 * PasswordTurns.PAUSE_MILLIS_MIN);
        assertThat(checked).hasSize(3);

        checked.clear();
        add("user", true);
        thread.runDue();
        assertThat(checked).containsExactly("user");

        thread.passMillis(10 * PasswordTurns.PAUSE_MILLIS_MAX);
        assertThat(checked).hasSize(8);
    }

    @Test
    void a_right_password_ends_the_pauses() {
        add("a", false);
        add("a", true);
        add("a", true);
        thread.passMillis(PasswordTurns.PAUSE_MILLIS_MIN);

        assertThat(checked).hasSize(3);
    }

    @Test
    void only_so_many_may_wait() {
        for (int i = 0; i < WAITING_MAX; i++) {
            add("a", true);
        }
        assertThatThrownBy(() -> add("a", true)).hasMessage(EtcdError.TOO_MANY_REQUESTS.message());
        add("b", true);
        thread.runDue();
        add("a", true);
        thread.runDue();

        assertThat(checked).hasSize(WAITING_MAX + 2);
    }

    @Test
    @Tag("slow")
    void clients_are_forgotten_after_a_while() {
        for (int i = 0; i < PasswordTurns.CLIENTS_MAX; i++) {
            add("client " + i, false);
        }
        thread.runDue();
        assertThatThrownBy(() -> add("one more", true))
                .hasMessage(EtcdError.TOO_MANY_REQUESTS.message());
        thread.passMillis(61_000);
        assertThatThrownBy(() -> add("one more", true))
                .hasMessage(EtcdError.TOO_MANY_REQUESTS.message());
        thread.runDue();
        add("one more", true);
        thread.runDue();

        assertThat(checked).endsWith("one more");
    }
}
