package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.node.kv.MessageMemory;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UploadQueueTest {
    private static final int MEBIBYTE = 1 << 20;

    /** As on a member with 512 MiB. */
    private final MessageMemory memory = new MessageMemory(64 * MEBIBYTE, 7_000, 3_000, () -> 0);

    private final UploadQueue queue = new UploadQueue();
    private final List<String> begun = new ArrayList<>();

    @Test
    void a_client_with_many_uploads_waits_and_another_does_not() {
        add("many", 100);
        assertThat(begun).hasSize(8);

        add("one", 1);

        assertThat(begun).hasSize(9).endsWith("one");
        assertThat(queue.waiting()).isEqualTo(92);
    }

    @Test
    void clients_get_the_turns_that_end_in_rotation() {
        List<UploadQueue.Upload> first = add("a", 100);
        add("b", 100);
        begun.clear();

        first.subList(0, 4).forEach(UploadQueue.Upload::close);

        assertThat(begun).containsExactly("a", "b", "a", "b");
    }

    @Test
    void an_upload_that_is_given_up_never_begins() {
        List<UploadQueue.Upload> uploads = add("a", 9);

        uploads.get(8).close();
        uploads.forEach(UploadQueue.Upload::close);

        assertThat(begun).hasSize(8);
        assertThat(queue.waiting()).isZero();
    }

    @Test
    void a_client_that_stops_sending_loses_its_turn_and_one_that_waits_has_not_stalled() {
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        ConnectionAccount account = PreparedConnections.account(memory, channel, new AtomicLong());
        account.uploads().await(1, Long.MAX_VALUE, () -> begun.add("stops"));
        account.uploads().await(3, MEBIBYTE, () -> begun.add("waits"));
        account.receive(3, Unpooled.buffer().writeByte(0).writeInt(MEBIBYTE).writeZero(60_000));
        channel.runPendingTasks();
        assertThat(begun).containsExactly("stops");
        assertThat(account.heldBytes()).isZero();

        channel.advanceTimeBy(UploadQueue.TURN_MILLIS_MAX, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        channel.runPendingTasks();

        assertThat(begun).containsExactly("stops", "waits");
        assertThat(account.heldBytes()).isEqualTo(64 << 10);
    }

    private List<UploadQueue.Upload> add(String address, int count) {
        var client = new UploadQueue.Client(address, memory);
        return Stream.generate(() -> queue.add(client, MEBIBYTE, () -> begun.add(address)))
                .limit(count)
                .toList();
    }
}
