package io.metastore.node.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.mvcc.AnswerRoom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProposalQueueTest {
    private static final int ENTRY_BYTES = 1 << 20;

    private ProposalQueue queue = queue(2000, 16 << 20);

    private long now;

    private static ProposalQueue queue(int commandsMax, int largeBytesPerSecond) {
        return new ProposalQueue(
                new ProposalLimits(
                        2 << 20,
                        1000,
                        ENTRY_BYTES,
                        4,
                        commandsMax,
                        8L << 20,
                        largeBytesPerSecond,
                        7000));
    }

    @Test
    void a_small_write_does_not_wait_for_the_large_ones_of_another_client() {
        offer("large", ENTRY_BYTES, 5);
        offer("small", 100, 1);

        assertThat(clientsOfNextEntry()).containsExactly("large");
        assertThat(clientsOfNextEntry()).containsExactly("small");
    }

    @Test
    void large_writes_wait_while_others_write() {
        offer("large", ENTRY_BYTES, 5);
        assertThat(clientsOfNextEntry()).containsExactly("large");
        assertThat(clientsOfNextEntry()).containsExactly("large");

        offer("small", 100, 1);
        assertThat(clientsOfNextEntry()).containsExactly("small");
        assertThat(clientsOfNextEntry()).isEmpty();
        now += LargeWrites.ALONE_NANOS / 10;
        assertThat(clientsOfNextEntry()).containsExactly("large");
        assertThat(clientsOfNextEntry()).isEmpty();
        now += LargeWrites.ALONE_NANOS;
        assertThat(clientsOfNextEntry()).containsExactly("large");
        assertThat(clientsOfNextEntry()).containsExactly("large");
    }

    @Test
    void large_writes_wait_longer_if_fewer_bytes_are_allowed() {
        queue = queue(2000, 2 * ENTRY_BYTES);
        offer("large", ENTRY_BYTES, 2);
        offer("small", 100, 1);
        takeAll();

        now += LargeWrites.ALONE_NANOS / 3;
        assertThat(clientsOfNextEntry()).isEmpty();
        now += LargeWrites.ALONE_NANOS / 3;
        assertThat(clientsOfNextEntry()).containsExactly("large");
    }

    /** While only large writes wait, a timer looks for them ten times per second. */
    @Test
    void large_writes_that_were_taken_late_catch_up() {
        offer("large", LargeWrites.BYTES_MIN, 20);
        offer("small", 100, 1);
        takeAll();

        now += LargeWrites.ALONE_NANOS / 10;
        assertThat(takeAll()).isBetween(5, 8);
        now += LargeWrites.ALONE_NANOS / 10;
        assertThat(takeAll()).isBetween(5, 8);
    }

    private int takeAll() {
        int taken = 0;
        while (!clientsOfNextEntry().isEmpty()) {
            taken++;
        }
        return taken;
    }

    @Test
    void an_entry_contains_writes_of_all_clients_if_one_has_many() {
        offer("many", 1000, 1100);
        offer("few", 1000, 2);

        assertThat(clientsOfNextEntry()).contains("many", "few").hasSizeGreaterThan(900);
    }

    @Test
    void writes_of_one_client_keep_their_order() {
        List<PendingCommand> commands = offer("a", 50_000, 30);
        offer("b", 50_000, 30);

        List<PendingCommand> taken = new ArrayList<>();
        while (!queue.isEmpty()) {
            taken.addAll(queue.takeEntry(now));
        }

        assertThat(taken).hasSize(60).containsSubsequence(commands);
    }

    @Test
    void a_client_that_has_filled_the_queue_keeps_no_other_out() {
        queue = queue(3, 1);
        offer("many", 10, 3);
        assertThat(queue.offer(command("many", 10))).isFalse();
        assertThat(queue.offer(command("other", 10))).isTrue();
        assertThat(queue.offer(command("other", 10))).isFalse();
        assertThat(queue.size()).isEqualTo(4);
    }

    private List<PendingCommand> offer(String client, int bytes, int count) {
        List<PendingCommand> commands = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            commands.add(command(client, bytes));
            assertThat(queue.offer(commands.get(i))).isTrue();
        }
        return commands;
    }

    private List<String> clientsOfNextEntry() {
        return queue.takeEntry(now).stream().map(PendingCommand::client).toList();
    }

    private static PendingCommand command(String client, int bytes) {
        return new PendingCommand(
                client, new byte[bytes], true, Runnable::run, 0, AnswerRoom.UNBOUNDED);
    }
}
