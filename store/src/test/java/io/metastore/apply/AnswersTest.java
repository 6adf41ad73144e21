package io.metastore.apply;

import static io.metastore.apply.Requests.bytes;
import static io.metastore.apply.Requests.command;
import static io.metastore.apply.Requests.op;
import static io.metastore.apply.Requests.put;
import static io.metastore.apply.Requests.success;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.command.Command;
import io.metastore.mvcc.AnswerRoom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An entry in the log never makes a member hold more than its own client asked to see. */
final class AnswersTest {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build();
    private static final int KEYS = 300;

    private final ApplyFixture fixture = new ApplyFixture();

    @BeforeEach
    void fill() {
        for (int i = 0; i < KEYS; i++) {
            fixture.apply(command(put("key" + i, "x".repeat(1000))));
        }
    }

    private static Command putAndRanges() {
        TxnRequest.Builder txn = success(op(put("new", "1")));
        for (int i = 0; i < 100; i++) {
            txn.addSuccess(RequestOp.newBuilder().setRequestRange(ALL));
        }
        return command(txn);
    }

    private static Command deletionOfAll() {
        return command(
                DeleteRangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).setPrevKv(true));
    }

    @Test
    void nobody_reads_for_an_answer_that_is_not_waited_for() {
        Outcome.Answered outcome =
                (Outcome.Answered) fixture.apply(Answers.NONE, putAndRanges()).outcomes().get(0);

        assertThat(outcome.response().getSerializedSize()).isLessThan(1000);
        assertThat(((TxnResponse) outcome.response()).getResponses(5).getResponseRange().getCount())
                .isZero();
        assertThat(fixture.get("new").getValue()).isEqualTo(bytes("1"));
    }

    @Test
    void an_answer_without_room_ends_and_its_command_goes_on() {
        long[] taken = {0};
        AnswerRoom room =
                more -> {
                    taken[0] += more;
                    if (taken[0] > 1_000_000) {
                        throw EtcdError.ANSWER_TOO_LARGE.exception();
                    }
                };

        EntryResult txn = fixture.apply(command -> room, putAndRanges());
        assertThat(txn.outcomes()).containsExactly(new Outcome.TooLarge());
        assertThat(taken[0]).isLessThan(1_010_000);
        assertThat(fixture.get("new").getValue()).isEqualTo(bytes("1"));

        EntryResult deletion = fixture.apply(command -> room, deletionOfAll());
        assertThat(deletion.outcomes()).containsExactly(new Outcome.TooLarge());
        assertThat(fixture.get("new")).isNull();
    }

    @Test
    void changes_that_are_too_many_for_watchers_are_left_to_history() {
        for (int i = 0; i < 5; i++) {
            fixture.apply(command(put("large" + i, "x".repeat(1_000_000))));
        }

        EntryResult result = fixture.apply(Answers.NONE, deletionOfAll());

        assertThat(result.parts().get(0).changes()).isEmpty();
        assertThat(result.parts().get(0).changesLeftOut()).isEqualTo(KEYS + 5);
        assertThat(fixture.get("large0")).isNull();
    }
}
