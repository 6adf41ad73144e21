package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.node.limits.MessageMemory;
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
        add("many", 50);
        assertThat(begun).as("of one connection").hasSize(4);
        add("many", 25);
        add("many", 25);
        assertThat(begun).as("of one address").hasSize(8);

        add("one", 1);

        assertThat(begun).hasSize(9).endsWith("one");
        assertThat(queue.waiting()).isEqualTo(92);
    }

    @Test
    void a_connection_that_stops_keeps_no_other_of_its_address_waiting() {
        add("a", 100);
        begun.clear();

        add("a", 20).forEach(UploadQueue.Upload::close);

        assertThat(begun).hasSize(20);
    }

    @Test
    void connections_get_the_turns_that_end_in_rotation() {
        List<UploadQueue.Upload> first = add("a", 100);
        add("a", 100);
        queue.add(
                new UploadQueue.Client("a", memory),
                new UploadQueue.Line(),
                3L * MEBIBYTE,
                () -> begun.add("late and larger"));
        begun.clear();

        first.subList(0, 2).forEach(UploadQueue.Upload::close);

        assertThat(begun).containsExactly("a", "late and larger");
    }

    @Test
    void an_upload_that_is_given_up_never_begins() {
        List<UploadQueue.Upload> uploads = add("a", 5);

        uploads.get(4).close();
        uploads.forEach(UploadQueue.Upload::close);

        assertThat(begun).hasSize(4);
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

    @Test
    void waiting_requests_count_as_stalled_when_they_take_most_of_the_memory() {
        var clients =
                PreparedConnections.clients(
                        new MessageMemory(200_000, 7_000, 3_000, () -> 0), () -> 0);
        var first = new ConnectionAccount(clients, new EmbeddedChannel(), new AtomicLong());
        var second = new ConnectionAccount(clients, new EmbeddedChannel(), new AtomicLong());

        for (ConnectionAccount account : List.of(first, second)) {
            account.pause(1);
            account.receive(1, Unpooled.buffer().writeByte(0).writeInt(MEBIBYTE).writeZero(60_000));
        }

        assertThat(first.heldBytes()).isEqualTo(64 << 10);
        second.end(1);
        assertThat(first.heldBytes()).isZero();
    }

    /** Adds uploads on a new connection. */
    private List<UploadQueue.Upload> add(String address, int count) {
        var client = new UploadQueue.Client(address, memory);
        var line = new UploadQueue.Line();
        return Stream.generate(() -> queue.add(client, line, MEBIBYTE, () -> begun.add(address)))
                .limit(count)
                .toList();
    }
}
