package io.metastore.node.lineage;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.member.Identity;
import io.metastore.member.MemberStore;
import io.metastore.node.FakeConsensus;
import io.metastore.node.ManualTimer;
import io.metastore.node.TestEnvironment;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.Placement;
import io.metastore.peer.DataFigures;
import io.metastore.peer.LineageRecord;
import io.metastore.peer.Standing;
import io.metastore.raft.Lineage;
import io.metastore.raft.Peer;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LineageSurveyTest {
    /** No date can show the beginning of its lineage, so describing the difference throws. */
    private static final Standing UNREADABLE =
            Standing.newBuilder().setMemberId(2).setLineage(lineage(2, Long.MAX_VALUE)).build();

    private final ManualTimer timer = new ManualTimer();
    private final TestEnvironment environment = new TestEnvironment(timer);
    private final FakeConsensus consensus = new FakeConsensus();
    private final LineageSurvey survey;

    LineageSurveyTest() {
        List<Member> members =
                List.of(Member.newBuilder().setID(1).build(), Member.newBuilder().setID(2).build());
        var identity = new Identity(0, 1, "one", List.of(), members);
        var cluster =
                new ClusterView(identity, new MemberStore(new MemoryEngine()), Placement.DEFAULT);
        consensus.lineage = Optional.of(new Lineage(lineage(1, 1)));
        consensus.reachAt(List.of(new Peer(2, "127.0.0.1", 1, false)));
        survey =
                new LineageSurvey(
                        identity,
                        false,
                        cluster,
                        null,
                        consensus,
                        DataFigures::getDefaultInstance,
                        environment.environment());
    }

    private static LineageRecord lineage(long id, long unixSeconds) {
        var lineage = LineageRecord.newBuilder().setCommittedTerm(5).setCommittedIndex(50);
        lineage.getHistoryBuilder()
                .setId(id)
                .setRootId(id)
                .setCause(HistoryInfo.Cause.FOUNDED)
                .setUnixSeconds(unixSeconds);
        lineage.addTermsBuilder().setTerm(5).setId(id);
        return lineage.build();
    }

    @Test
    void a_member_that_is_down_is_no_obstacle() {
        survey.start(CompletableFuture.completedStage(null));
        timer.runDue();

        assertThat(survey.allowsServing()).isTrue();
        assertThat(environment.failures).isEmpty();
    }

    @Test
    void a_failure_in_judging_an_answer_stops_the_member() {
        consensus.memberCalls =
                (id, request) -> CompletableFuture.completedStage(UNREADABLE.toByteArray());

        survey.start(new CompletableFuture<>());
        timer.runDue();

        assertThat(environment.failures).singleElement().isInstanceOf(DateTimeException.class);
    }

    @Test
    void a_question_that_cannot_be_judged_is_logged_and_stops_nobody() {
        var answer = survey.answer(UNREADABLE).toCompletableFuture();
        timer.runDue();

        assertThat(answer).isCompleted();
        assertThat(environment.lines).singleElement().asString().contains("cannot compare");
        assertThat(environment.failures).isEmpty();
    }

    @Test
    void a_malformed_answer_is_logged_and_not_taken_for_silence() {
        consensus.memberCalls = (id, request) -> CompletableFuture.completedStage(new byte[] {-1});

        survey.start(new CompletableFuture<>());
        timer.runDue();

        assertThat(environment.lines).singleElement().asString().contains("cannot compare");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 70_000})
    void the_question_fits_into_the_message_of_a_stranger(int sourceLength) {
        var own = lineage(1, 1).toBuilder().clearTerms();
        own.getHistoryBuilder().setSource("x".repeat(sourceLength));
        for (long term = 1; term <= 512; term++) {
            own.addTermsBuilder()
                    .setTerm(term)
                    .setId(-1)
                    .setPreviousIndex(Long.MAX_VALUE)
                    .setHistory(own.getHistory());
        }
        consensus.lineage = Optional.of(new Lineage(own.build()));
        List<Integer> sizes = new ArrayList<>();
        consensus.memberCalls =
                (id, request) -> {
                    sizes.add(request.length);
                    return new CompletableFuture<>();
                };

        survey.start(new CompletableFuture<>());
        timer.runDue();

        assertThat(sizes).singleElement().matches(size -> size < Standings.BYTES_MAX);
    }
}
