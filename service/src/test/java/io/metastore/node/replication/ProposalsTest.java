package io.metastore.node.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.apply.Answers;
import io.metastore.apply.Entry;
import io.metastore.apply.Outcome;
import io.metastore.command.Command;
import io.metastore.node.ManualEventLoop;
import io.metastore.node.replication.Leadership.Leader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class ProposalsTest {
    private static final long PROPOSER = 42;
    private static final ProposalLimits LIMITS =
            new ProposalLimits(100, 3, 1000, 2, 6, 10_000, 16 << 20, 7000);

    private final List<Attempt> attempts = new ArrayList<>();
    private final ManualEventLoop eventLoop = new ManualEventLoop();
    private long nowNanos;
    private final Leadership leadership = new Leadership(() -> nowNanos, 1000);
    private final Proposals proposals =
            new Proposals(
                    PROPOSER, LIMITS, leadership, this::send, Command::toByteArray, () -> nowNanos);

    ProposalsTest() {
        leadership.set(new Leader(1, 1, true));
    }

    @Test
    void commands_that_come_while_entries_are_under_way_leave_as_one_entry() {
        for (int i = 0; i < 5; i++) {
            put("k" + i);
        }
        assertThat(attempts).hasSize(LIMITS.entriesInFlightMax());

        applied(attempts.get(0));

        assertThat(entry(attempts.get(2)).commands()).hasSize(LIMITS.commandsPerEntryMax());
    }

    @Test
    void behind_a_crowd_a_command_waits_for_company_but_only_while_an_entry_is_under_way() {
        eventLoop.hold();
        for (int i = 0; i < 6; i++) {
            put("k" + i);
        }
        eventLoop.goOn();
        applied(attempts.get(0));

        put("late");
        assertThat(attempts).hasSize(2);

        applied(attempts.get(1));
        assertThat(entry(attempts.get(2)).commands()).hasSize(1);
    }

    @Test
    void commands_of_one_turn_of_an_event_loop_leave_as_one_entry() {
        eventLoop.hold();
        put("a");
        put("b");
        assertThat(attempts).isEmpty();

        eventLoop.goOn();

        assertThat(attempts).hasSize(1);
        assertThat(entry(attempts.get(0)).commands()).hasSize(2);
    }

    @Test
    void an_event_loop_that_has_ended_holds_up_nobody() {
        eventLoop.end();
        put("a");
        assertThat(attempts).hasSize(1);
    }

    @Test
    void answers_of_one_group_wake_an_event_loop_once() {
        List<CompletableFuture<Message>> answers = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            answers.add(put("k" + i));
        }
        applied(attempts.get(0));
        applied(attempts.get(1));
        applied(attempts.get(2));
        assertThat(answers).noneMatch(CompletableFuture::isDone);
        int before = eventLoop.wakeUps();

        proposals.flush();

        assertThat(answers).allMatch(CompletableFuture::isDone);
        assertThat(eventLoop.wakeUps() - before).isEqualTo(1);
    }

    @Test
    void writes_that_the_leader_rejects_do_not_hold_up_the_renewal_of_a_lease() {
        eventLoop.hold();
        CompletableFuture<Message> write = put("a");
        LeaseKeepAliveRequest renewal = LeaseKeepAliveRequest.newBuilder().setID(7).build();
        submit(Command.newBuilder().setLeaseKeepAlive(renewal));
        eventLoop.goOn();

        attempts.get(0).result.completeExceptionally(new EntryRejectedException());
        eventLoop.goOn();

        assertThat(error(write)).isEqualTo(EtcdError.NO_SPACE);
        assertThat(attempts).hasSize(2);
        assertThat(entry(attempts.get(1)).commands())
                .singleElement()
                .matches(Command::hasLeaseKeepAlive);
    }

    @Test
    void a_refusal_reaches_its_own_caller_alone() {
        put("a");
        put("b");
        CompletableFuture<Message> third = put("c");
        CompletableFuture<Message> fourth = put("d");
        applied(attempts.get(0));
        Entry entry = entry(attempts.get(2));
        proposals.applied(
                PROPOSER,
                entry.sequence(),
                List.of(
                        new Outcome.Refused(EtcdError.LEASE_NOT_FOUND),
                        new Outcome.Answered(PutResponse.getDefaultInstance())));
        proposals.flush();

        assertThat(error(third)).isEqualTo(EtcdError.LEASE_NOT_FOUND);
        assertThat(fourth.join()).isEqualTo(PutResponse.getDefaultInstance());
    }

    @Test
    void an_entry_is_sent_again_under_its_sequence_when_the_leader_changes() {
        CompletableFuture<Message> answer = put("a");
        attempts.get(0).result.completeExceptionally(new IllegalStateException("gone"));
        leadership.set(new Leader(0, 1, false));
        leadership.set(new Leader(2, 2, false));

        assertThat(attempts).hasSize(2);
        assertThat(attempts.get(1).bytes).isEqualTo(attempts.get(0).bytes);
        assertThat(attempts.get(1).bytes).isNotSameAs(attempts.get(0).bytes);

        applied(attempts.get(1));
        applied(attempts.get(0));
        proposals.flush();
        assertThat(answer).isCompleted();
    }

    @Test
    void an_entry_that_did_not_reach_the_leader_is_sent_again_by_the_timer() {
        put("a");
        proposals.tick();
        assertThat(attempts).as("still under way").hasSize(1);

        attempts.get(0).result.completeExceptionally(new IllegalStateException("refused"));
        proposals.tick();

        assertThat(attempts).hasSize(2);
    }

    @Test
    void an_entry_that_stays_behind_holds_up_those_after_it() {
        CompletableFuture<Message> behind = put("behind");
        attempts.get(0).result.completeExceptionally(new IllegalStateException("refused"));
        for (int i = 0; i <= ProposalLimits.SEQUENCE_SPAN_MAX; i++) {
            put("k" + i);
            applied(attempts.get(attempts.size() - 1));
        }
        int sent = attempts.size();
        put("held up");
        assertThat(attempts).hasSize(sent).hasSize(1 + ProposalLimits.SEQUENCE_SPAN_MAX);

        applied(attempts.get(0));
        proposals.flush();

        assertThat(behind).isCompleted();
        assertThat(attempts).hasSize(sent + 1);
    }

    @Test
    void what_gets_no_answer_in_time_is_given_up_as_unknown() {
        CompletableFuture<Message> sent = put("a");
        put("b");
        CompletableFuture<Message> queued = put("c");
        nowNanos += 7_001_000_000L;
        proposals.tick();

        assertThat(error(sent)).isEqualTo(EtcdError.TIMEOUT);
        assertThat(error(queued)).isEqualTo(EtcdError.TIMEOUT);
        assertThat(proposals.pending()).isZero();
    }

    @Test
    void writes_wait_for_a_commit_through_their_timeouts_but_not_after_a_refusal() {
        assertThat(proposals.awaitedCommit()).isZero();
        put("a");
        long awaited = proposals.awaitedCommit();
        attempts.get(0).result.completeExceptionally(new IllegalStateException("the log is full"));
        nowNanos += 7_001_000_000L;
        proposals.tick();
        assertThat(proposals.awaitedCommit()).isEqualTo(awaited).isNotZero();

        put("b");
        assertThat(proposals.awaitedCommit()).isEqualTo(awaited);
        attempts.get(1).result.completeExceptionally(new EntryRejectedException());
        assertThat(proposals.awaitedCommit()).as("refused for space").isZero();

        put("c");
        attempts.get(2).result.complete(null);
        assertThat(proposals.awaitedCommit()).as("committed, and not yet applied").isZero();
    }

    @Test
    void an_entry_that_has_come_in_a_snapshot_holds_up_no_further_writes() {
        CompletableFuture<Message> skipped = put("a");
        CompletableFuture<Message> later = put("b");
        put("c");

        proposals.stateReplaced();
        proposals.applied(PROPOSER, entry(attempts.get(2)).sequence(), List.of());
        applied(attempts.get(3));
        proposals.flush();

        assertThat(error(skipped)).isEqualTo(EtcdError.TIMEOUT);
        assertThat(later).isCompleted();
        assertThat(entry(attempts.get(4)).commands().get(0).getPut().getKey().toStringUtf8())
                .isEqualTo("c");
    }

    @Test
    void giving_up_ends_only_the_commands_that_wait() {
        CompletableFuture<Message> waiting = put("a");
        nowNanos += 1;
        proposals.giveUp();
        CompletableFuture<Message> later = put("b");
        nowNanos += 1;
        proposals.tick();
        nowNanos += 1;
        proposals.tick();

        assertThat(error(waiting)).isEqualTo(EtcdError.TIMEOUT);
        assertThat(later).isNotDone();
    }

    @Test
    void too_large_and_too_many_are_refused() {
        assertThat(error(put("x".repeat(200)))).isEqualTo(EtcdError.REQUEST_TOO_LARGE);
        for (int i = 0; i < LIMITS.entriesInFlightMax() + LIMITS.queuedCommandsMax(); i++) {
            assertThat(put("k" + i)).isNotCompleted();
        }
        assertThat(error(put("one more"))).isEqualTo(EtcdError.TOO_MANY_REQUESTS);
    }

    @Test
    void stopping_fails_what_waits_and_refuses_what_comes() {
        CompletableFuture<Message> waiting = put("a");
        proposals.stop();

        assertThat(error(waiting)).isEqualTo(EtcdError.STOPPED);
        assertThat(error(put("b"))).isEqualTo(EtcdError.STOPPED);
    }

    @Test
    void stopping_reaches_the_others_although_an_event_loop_has_ended() {
        put("a");
        eventLoop.end();
        Command command = Command.newBuilder().setPut(PutRequest.getDefaultInstance()).build();
        var other = proposals.submit(command, Runnable::run).toCompletableFuture();

        proposals.stop();

        assertThat(error(other)).isEqualTo(EtcdError.STOPPED);
    }

    /** Others would read the whole range of a transaction for nobody, as would the next start. */
    @Test
    void an_answer_is_built_where_its_client_waits_and_only_once() {
        put("a");
        long sequence = entry(attempts.get(0)).sequence();

        assertThat(proposals.answers(PROPOSER + 1, sequence)).isSameAs(Answers.NONE);
        assertThat(proposals.answers(PROPOSER, sequence)).isNotSameAs(Answers.NONE);
        applied(attempts.get(0));
        assertThat(proposals.answers(PROPOSER, sequence)).isSameAs(Answers.NONE);
    }

    @Test
    void a_trace_has_the_time_of_each_phase_and_leaves_the_entry_as_it_is() {
        List<String> phases = new ArrayList<>();
        eventLoop.hold();
        Command command = traced(phases);
        nowNanos = 3;
        eventLoop.goOn();
        nowNanos = 10;
        var unused = proposals.answers(PROPOSER, entry(attempts.get(0)).sequence());
        nowNanos = 12;
        applied(attempts.get(0));
        nowNanos = 20;

        proposals.flush();

        assertThat(phases).containsExactly("QUEUE 0-3", "LOG 3-10", "APPLY 10-12");
        assertThat(entry(attempts.get(0)).commands()).containsExactly(command);
    }

    @Test
    void the_trace_of_a_command_that_times_out_shows_where_it_waited() {
        List<String> phases = new ArrayList<>();
        var unused = traced(phases);
        nowNanos = 8_000_000_000L;

        proposals.tick();

        assertThat(phases).containsExactly("QUEUE 0-0", "LOG 0-8000000000");
    }

    private Command traced(List<String> phases) {
        Command command = Command.newBuilder().setPut(PutRequest.getDefaultInstance()).build();
        var unused =
                proposals.submit(
                        command,
                        eventLoop,
                        (phase, start, end) -> phases.add(phase + " " + start + "-" + end));
        return command;
    }

    private CompletionStage<Void> send(byte[] bytes) {
        Attempt attempt = new Attempt(bytes);
        attempts.add(attempt);
        return attempt.result;
    }

    @CanIgnoreReturnValue
    private CompletableFuture<Message> put(String key) {
        PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return submit(Command.newBuilder().setPut(put));
    }

    @CanIgnoreReturnValue
    private CompletableFuture<Message> submit(Command.Builder command) {
        return proposals.submit(command.build(), eventLoop).toCompletableFuture();
    }

    private void applied(Attempt attempt) {
        Entry entry = entry(attempt);
        List<Outcome> outcomes =
                Collections.nCopies(
                        entry.commands().size(),
                        new Outcome.Answered(PutResponse.getDefaultInstance()));
        proposals.applied(PROPOSER, entry.sequence(), outcomes);
    }

    private static Entry entry(Attempt attempt) {
        return Entry.parse(attempt.bytes);
    }

    private static EtcdError error(CompletableFuture<Message> answer) {
        assertThat(answer).isCompletedExceptionally();
        try {
            answer.join();
            throw new AssertionError("no error");
        } catch (CompletionException e) {
            return ((EtcdException) e.getCause()).error();
        }
    }

    private static final class Attempt {
        private final byte[] bytes;
        private final CompletableFuture<Void> result = new CompletableFuture<>();

        private Attempt(byte[] bytes) {
            this.bytes = bytes;
        }
    }
}
