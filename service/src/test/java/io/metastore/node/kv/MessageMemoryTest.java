package io.metastore.node.kv;

import static io.metastore.metrics.Scrape.metric;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.node.ManualTimer;
import io.metastore.node.limits.MessageMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MessageMemoryTest {
    private static final int STALL_MILLIS_MAX = 2_000;

    private final ManualTimer timer = new ManualTimer();
    private final MessageMemory memory =
            new MessageMemory(1000, 7_000, STALL_MILLIS_MAX, timer::nanoTime);
    private final List<String> dropped = new ArrayList<>();

    private final class Client implements MessageMemory.Holder {
        private final String name;
        private final MessageMemory.Reservation held = memory.open();
        private long progressNanos = timer.nanoTime();

        Client(String name, long bytes) {
            this.name = name;
            memory.add(this);
            held.resize(bytes);
        }

        @Override
        public long heldBytes() {
            return held.bytes();
        }

        @Override
        public long progressNanos() {
            return progressNanos;
        }

        @Override
        public void drop() {
            dropped.add(name);
            memory.remove(this);
            held.close();
        }
    }

    private CompletableFuture<?> await(long bytes) {
        return memory.await(bytes).toCompletableFuture();
    }

    @Test
    void an_impossible_reservation_fails_alone() {
        memory.open().resize(100);

        assertThatThrownBy(() -> memory.open().resize(Long.MAX_VALUE))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(memory.usedBytes()).isEqualTo(100);
    }

    @Test
    void the_memory_in_use_is_the_sum_of_the_open_reservations() {
        MessageMemory.Reservation kept = memory.open();
        MessageMemory.Reservation closed = memory.open();
        kept.resize(900);
        closed.resize(700);
        kept.resize(400);
        assertThat(memory.usedBytes()).isEqualTo(1100);

        closed.close();
        closed.close();
        closed.resize(50);
        closed.tryGrow(50, 1000);

        assertThat(closed.bytes()).isZero();
        assertThat(memory.usedBytes()).isEqualTo(400);
    }

    @Test
    void an_owner_cannot_release_more_than_it_holds() {
        memory.open().resize(500);
        MessageMemory.Reservation own = memory.open();

        assertThatThrownBy(() -> own.resize(-1)).isInstanceOf(IllegalArgumentException.class);
        assertThat(memory.usedBytes()).isEqualTo(500);
    }

    @Test
    void what_does_not_fit_waits_in_order() {
        MessageMemory.Reservation first = memory.open();
        assertThat(first.tryGrow(800, 1000)).isTrue();
        assertThat(first.tryGrow(300, 1000)).isFalse();
        CompletableFuture<?> large = await(600);
        CompletableFuture<?> small = await(100);
        assertThat(List.of(large, small)).noneMatch(CompletableFuture::isDone);

        first.resize(400);
        assertThat(large).isDone();
        first.resize(51);
        assertThat(small).as("it leaves a quarter to requests").isNotDone();
        first.resize(50);

        assertThat(small).isDone();
        assertThat(memory.usedBytes()).isEqualTo(750);
    }

    @Test
    void nobody_is_refused_while_the_queue_moves() {
        var waiting =
                Stream.generate(() -> memory.await(600).toCompletableFuture()).limit(5).toList();

        for (var next : waiting) {
            timer.passMillis(6_000);
            memory.tick();
            assertThat(next).isCompleted();
            next.join().close();
        }
    }

    @Test
    void who_has_waited_too_long_is_refused() {
        memory.open().resize(800);
        CompletableFuture<?> waiting = await(600);

        timer.passMillis(6_999);
        memory.tick();
        assertThat(waiting).isNotDone();
        timer.passMillis(1);
        memory.tick();

        assertThatThrownBy(waiting::join)
                .hasMessageContaining(EtcdError.TOO_MANY_REQUESTS.message());
        assertThat(metric(memory::measure, "metastore_message_memory_refusals_total")).isEqualTo(1);
        assertThat(memory.usedBytes()).isEqualTo(800);
    }

    @Test
    void a_response_waits_until_a_late_stall_of_a_large_holder_has_shown() {
        MessageMemory.Reservation building = memory.open();
        building.resize(800);
        CompletableFuture<?> waiting = await(600);
        timer.passMillis(6_000);
        new Client("stops now", 800);
        building.close();

        for (int second = 0; second < 3; second++) {
            timer.passMillis(1_000);
            memory.tick();
        }

        assertThat(waiting).isCompleted();
    }

    @Test
    void a_response_waits_while_a_large_holder_reads_and_until_it_is_dropped() {
        var slow = new Client("slow", 800);
        CompletableFuture<?> waiting = await(600);

        readFor(30, slow);
        assertThat(waiting).isNotDone();
        timer.passMillis(STALL_MILLIS_MAX + 1);
        memory.tick();

        assertThat(dropped).containsExactly("slow");
        assertThat(waiting).isCompleted();
    }

    @Test
    void a_response_waits_while_a_dropped_connection_closes() {
        var slow = new Client("slow", 800);
        CompletableFuture<?> waiting = await(600);
        readFor(10, slow);

        memory.remove(slow);
        timer.passMillis(1_000);
        memory.tick();
        slow.held.close();

        assertThat(waiting).isCompleted();
    }

    @Test
    void a_holder_that_reads_but_never_frees_keeps_nobody_waiting_for_ever() {
        var endless = new Client("endless", 800);
        CompletableFuture<?> waiting = await(600);

        readFor(7 + 16 * 2 - 1, endless);
        assertThat(waiting).isNotDone();
        readFor(1, endless);

        assertThat(waiting).isCompletedExceptionally();
    }

    @Test
    void a_part_also_waits_for_a_reader_outside_it() {
        var slow = new Client("slow", 800);
        MessageMemory part = memory.part(4);
        var inWhole = part.await(200).toCompletableFuture();
        var inPart = part.await(200).toCompletableFuture();

        readFor(30, slow);
        slow.held.close();
        inWhole.join().close();

        assertThat(inPart).isCompleted();
    }

    private void readFor(int seconds, Client client) {
        for (int second = 0; second < seconds; second++) {
            timer.passMillis(1_000);
            client.progressNanos = timer.nanoTime();
            memory.tick();
        }
    }

    @Test
    void clients_that_stand_still_give_way_the_largest_first() {
        new Client("small", 200);
        new Client("large", 700);
        timer.passMillis(STALL_MILLIS_MAX);
        memory.tick();
        assertThat(dropped).isEmpty();
        timer.passMillis(1);
        new Client("moving", 50);

        memory.tick();

        assertThat(dropped).containsExactly("large");
    }

    @Test
    void a_connection_that_takes_time_to_close_is_given_up_once() {
        memory.add(
                new MessageMemory.Holder() {
                    @Override
                    public long heldBytes() {
                        return 900;
                    }

                    @Override
                    public long progressNanos() {
                        return timer.nanoTime() - 4_000_000_000L;
                    }

                    @Override
                    public void drop() {
                        dropped.add("busy");
                    }
                });
        memory.open().resize(900);

        memory.tick();
        memory.tick();

        assertThat(dropped).containsExactly("busy");
        assertThat(metric(memory::measure, "metastore_message_memory_dropped_connections_total"))
                .isEqualTo(1);
    }

    @Test
    void a_part_waits_for_its_share_and_keeps_nobody_else_waiting() {
        MessageMemory part = memory.part(4);
        MessageMemory.Reservation unread = part.open();
        unread.resize(200);
        CompletableFuture<MessageMemory.Reservation> large = part.await(600).toCompletableFuture();

        assertThat(large).isNotDone();
        assertThat(part.open().tryGrow(100, 1000)).isFalse();
        assertThat(await(300)).isDone();

        unread.close();
        assertThat(memory.usedBytes())
                .as("one response may be larger than the share")
                .isEqualTo(900);
        large.join().close();
        assertThat(List.of(part.usedBytes(), memory.usedBytes())).containsExactly(0L, 300L);
    }

    @Test
    void a_part_gives_up_only_its_own_clients() {
        new Client("other", 300);
        MessageMemory part = memory.part(4);

        part.open().resize(250);
        var own = new Client("own", 100);
        part.add(own);
        var unused = part.await(100);

        timer.passMillis(STALL_MILLIS_MAX + 1);
        memory.tick();

        assertThat(dropped).containsExactly("own");
    }

    @Test
    void nobody_has_to_go_while_there_is_room() {
        new Client("slow", 700);
        timer.passMillis(60_000);

        memory.tick();

        assertThat(dropped).isEmpty();
    }
}
