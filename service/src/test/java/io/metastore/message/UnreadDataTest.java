package io.metastore.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;

final class UnreadDataTest {
    private final UnreadData unread = new UnreadData();

    @Test
    void the_rest_does_not_keep_the_memory_of_a_large_message() {
        unread.add(Buffer.buffer(new byte[100_000]), 0);
        unread.add(Buffer.buffer("ab"), 0);
        unread.read(100_000);

        assertThat(unread.at(1)).isEqualTo((byte) 'b');
        assertThat(unread.read(2).array()).hasSize(2);
        assertThat(unread.isEmpty()).isTrue();
    }

    @Test
    void what_was_read_does_not_change() {
        unread.add(Buffer.buffer("abc"), 0);
        var read = unread.read(1);
        unread.add(Buffer.buffer("d"), 0);

        assertThat(unread.find('d', 0)).isEqualTo(2);
        assertThat(read.get()).isEqualTo((byte) 'a');
    }
}
