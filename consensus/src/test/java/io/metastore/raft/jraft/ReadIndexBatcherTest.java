package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.Eventually;
import io.metastore.Uncaught;
import io.metastore.raft.NotLeaderException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ReadIndexBatcherTest {
    private final List<CompletableFuture<Long>> sent = new ArrayList<>();
    private final Deque<Runnable> afterTimeout = new ArrayDeque<>();
    private final ReadIndexBatcher batcher = new ReadIndexBatcher(this::send, afterTimeout::add);

    private CompletionStage<Long> send() {
        var barrier = new CompletableFuture<Long>();
        sent.add(barrier);
        return barrier;
    }

    @Test
    void readers_that_arrive_while_a_request_is_in_flight_share_the_next() {
        CompletionStage<Long> first = batcher.join();
        List<CompletionStage<Long>> later = List.of(batcher.join(), batcher.join());
        assertThat(sent).hasSize(1);

        sent.get(0).complete(7L);

        assertThat(Eventually.get(first)).isEqualTo(7);
        assertThat(sent).hasSize(2);
        assertThat(later).noneMatch(stage -> stage.toCompletableFuture().isDone());
        sent.get(1).complete(9L);
        assertThat(later).allMatch(stage -> Eventually.get(stage) == 9);
        assertThat(sent).hasSize(2);
    }

    @Test
    void a_failed_request_fails_only_its_own_readers() {
        CompletionStage<Long> first = batcher.join();
        CompletionStage<Long> second = batcher.join();

        sent.get(0).completeExceptionally(new NotLeaderException("gone"));
        sent.get(1).complete(3L);

        assertThatThrownBy(() -> Eventually.get(first)).isInstanceOf(NotLeaderException.class);
        assertThat(Eventually.get(second)).isEqualTo(3);
    }

    @Test
    void an_exception_in_the_sender_fails_the_reader_but_not_the_next_request() {
        var calls = new ArrayList<Integer>();
        var failing =
                new ReadIndexBatcher(
                        () -> {
                            calls.add(1);
                            throw new IllegalStateException("closing");
                        },
                        afterTimeout::add);

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> Eventually.get(failing.join()))
                    .isInstanceOf(IllegalStateException.class);
        }
        assertThat(calls).hasSize(2);
    }

    private void timePasses() {
        List<Runnable> due = List.copyOf(afterTimeout);
        afterTimeout.clear();
        due.forEach(Runnable::run);
    }

    @Test
    void a_request_times_out_and_its_late_answer_is_ignored() {
        CompletionStage<Long> lost = batcher.join();
        CompletionStage<Long> next = batcher.join();

        timePasses();

        assertThatThrownBy(() -> Eventually.get(lost)).isInstanceOf(NotLeaderException.class);
        assertThat(sent).hasSize(2);
        sent.get(0).complete(7L);
        assertThat(sent).hasSize(2);
        assertThat(next.toCompletableFuture()).isNotDone();
        sent.get(1).complete(9L);
        assertThat(Eventually.get(next)).isEqualTo(9);
    }

    @Test
    void a_later_request_has_a_timeout_of_its_own() {
        batcher.join();
        sent.get(0).complete(7L);
        CompletionStage<Long> later = batcher.join();
        assertThat(afterTimeout).as("one look for all").hasSize(1);

        timePasses();
        assertThat(later.toCompletableFuture()).isNotDone();
        timePasses();
        assertThatThrownBy(() -> Eventually.get(later)).isInstanceOf(NotLeaderException.class);
    }

    @Test
    void no_timeout_check_is_scheduled_while_no_request_is_in_flight() {
        batcher.join();
        sent.get(0).complete(7L);

        timePasses();

        assertThat(afterTimeout).isEmpty();
    }

    @Test
    void an_error_counts_as_uncaught() {
        var error = new InternalError();
        CompletionStage<Long> reader = batcher.join();

        assertThat(Uncaught.during(() -> sent.get(0).completeExceptionally(error)))
                .containsExactly(error);
        assertThat(reader).isCompletedExceptionally();
    }
}
