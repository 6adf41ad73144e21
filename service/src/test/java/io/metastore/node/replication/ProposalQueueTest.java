package io.metastore.node.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.mvcc.AnswerRoom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProposalQueueTest {
    private static final int ENTRY_BYTES = 1 << 20;

    private ProposalQueue queue = queue(2000);

    private static ProposalQueue queue(int commandsMax) {
        return new ProposalQueue(
                new ProposalLimits(2 << 20, 1000, ENTRY_BYTES, 4, commandsMax, 8L << 20, 7000));
    }

    @Test
    void a_small_write_does_not_wait_for_the_large_ones_of_another_client() {
        offer("large", ENTRY_BYTES, 5);
        offer("small", 100, 1);

        assertThat(clientsOfNextEntry()).containsExactly("large");
        assertThat(clientsOfNextEntry()).containsExactly("small");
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
            taken.addAll(queue.takeEntry());
        }

        assertThat(taken).hasSize(60).containsSubsequence(commands);
    }

    @Test
    void a_client_that_has_filled_the_queue_keeps_no_other_out() {
        queue = queue(3);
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
        return queue.takeEntry().stream().map(PendingCommand::client).toList();
    }

    private static PendingCommand command(String client, int bytes) {
        return new PendingCommand(
                client, new byte[bytes], true, Runnable::run, 0, AnswerRoom.UNBOUNDED);
    }
}
