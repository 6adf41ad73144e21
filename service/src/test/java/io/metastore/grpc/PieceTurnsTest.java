package io.metastore.grpc;

import static io.metastore.grpc.PieceTurns.READING_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PieceTurnsTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final PieceTurns turns = new PieceTurns(tasks::add);
    private final List<Reader> served = new ArrayList<>();

    @Test
    void only_a_few_read_at_once_and_one_that_has_read_goes_behind_the_others() {
        List<Reader> readers = requesting(READING_MAX + 1);
        runTasks();
        assertThat(served).isEqualTo(readers.subList(0, READING_MAX));

        turns.request(readers.get(0));
        readers.get(0).piece.complete(null);
        runTasks();

        assertThat(served).isEqualTo(readers);
    }

    @Test
    void a_piece_that_fails_frees_its_turn() {
        List<Reader> readers = requesting(READING_MAX + 1);
        runTasks();

        readers.get(0).piece.completeExceptionally(new IllegalStateException("compacted"));
        runTasks();

        assertThat(served).isEqualTo(readers);
    }

    @Test
    void those_without_room_hold_up_nobody_and_keep_their_order() {
        List<Reader> readers = requesting(2 * READING_MAX);
        List<Reader> full = readers.subList(0, readers.size() - 1);
        full.forEach(reader -> reader.ready = false);
        runTasks();
        assertThat(served).containsExactly(readers.get(full.size()));

        served.clear();
        for (int i = full.size() - 1; i >= 0; i--) {
            full.get(i).ready = true;
            turns.request(full.get(i));
        }
        runTasks();

        assertThat(served).isEqualTo(full.subList(0, READING_MAX - 1));
    }

    @Test
    void one_that_has_left_gets_no_turn() {
        List<Reader> readers = requesting(2);

        turns.leave(readers.get(0));
        runTasks();

        assertThat(served).containsExactly(readers.get(1));
    }

    private List<Reader> requesting(int count) {
        List<Reader> readers = IntStream.range(0, count).mapToObj(i -> new Reader()).toList();
        readers.forEach(turns::request);
        return readers;
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private final class Reader implements PieceTurns.Reader {
        private final CompletableFuture<Void> piece = new CompletableFuture<>();
        private boolean ready = true;

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public CompletionStage<?> readPiece() {
            served.add(this);
            return piece;
        }
    }
}
