package io.metastore.apply;

import static io.metastore.apply.Requests.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.command.Command;
import io.metastore.command.IdentifiedAnswer;
import io.metastore.command.IdentifiedAnswer.Outcome;
import io.metastore.command.RequestIdentity;
import io.metastore.engine.Keyspace;
import java.util.List;
import org.junit.jupiter.api.Test;

final class IdentifiedTxnTest {
    private static final TxnRequest.Builder REPLACE =
            Requests.success(
                    Requests.op(Requests.delete("a", "b")),
                    Requests.op(Requests.range("c", "")),
                    Requests.op(Requests.put("c", "new")));

    private final ApplyFixture member = new ApplyFixture();

    private static Command identified(TxnRequest.Builder txn, long content) {
        RequestIdentity.Builder identity =
                RequestIdentity.newBuilder().setId(bytes("id")).setContent(content);
        return Command.newBuilder().setTxn(txn).setIdentity(identity).build();
    }

    private IdentifiedAnswer answer(Command command) {
        return member.answer(command, IdentifiedAnswer.class);
    }

    @Test
    void a_repeated_txn_changes_nothing_and_gets_the_first_answer_without_values() {
        member.apply(Requests.command(Requests.put("a1", "x")));
        member.apply(Requests.command(Requests.put("c", "old")));
        IdentifiedAnswer first = answer(identified(REPLACE, 1));
        member.apply(Requests.command(Requests.put("a2", "y")));
        List<String> before = member.rows();

        IdentifiedAnswer again = answer(identified(REPLACE, 1));

        assertThat(first.getOutcome()).isEqualTo(Outcome.APPLIED);
        assertThat(first.getAnswer().getResponses(1).getResponseRange().getKvsList()).hasSize(1);
        assertThat(again.getOutcome()).isEqualTo(Outcome.REPEATED);
        TxnResponse answer = again.getAnswer();
        assertThat(answer.getHeader().getRevision()).isEqualTo(4);
        assertThat(answer.getSucceeded()).isTrue();
        assertThat(answer.getResponses(0).getResponseDeleteRange().getDeleted()).isEqualTo(1);
        assertThat(answer.getResponses(1).getResponseRange().getKvsList()).isEmpty();
        assertThat(member.rows())
                .filteredOn(row -> !row.startsWith("META"))
                .isEqualTo(before.stream().filter(row -> !row.startsWith("META")).toList());
    }

    @Test
    void an_id_cannot_be_used_for_another_txn() {
        answer(identified(REPLACE, 1));

        IdentifiedAnswer other = answer(identified(Requests.success(), 2));

        assertThat(other.getOutcome()).isEqualTo(Outcome.ID_IN_USE);
        assertThat(other.hasAnswer()).isFalse();
    }

    @Test
    void a_txn_that_was_rejected_may_be_tried_again() {
        Command put =
                identified(Requests.success(Requests.op(Requests.put("a", "x").setLease(7))), 1);
        assertThat(member.refusal(put)).isEqualTo(EtcdError.LEASE_NOT_FOUND);

        member.apply(Requests.grant(7, 100));

        assertThat(answer(put).getOutcome()).isEqualTo(Outcome.APPLIED);
    }

    /** So the hash that etcd compares is the same, and so is a backup. */
    @Test
    void history_is_that_of_a_txn_without_an_id() {
        ApplyFixture other = new ApplyFixture();
        answer(identified(REPLACE, 1));
        other.apply(Requests.command(REPLACE));

        assertThat(member.rows(Keyspace.HISTORY, Keyspace.LATEST, Keyspace.INDEX))
                .isEqualTo(other.rows(Keyspace.HISTORY, Keyspace.LATEST, Keyspace.INDEX));
    }

    @Test
    void members_without_the_client_remember_the_same() {
        ApplyFixture other = new ApplyFixture();
        Command put = Requests.command(Requests.put("c", "old"));
        member.apply(put);
        other.apply(put);
        answer(identified(REPLACE, 1));

        other.apply(Answers.NONE, identified(REPLACE, 1));

        assertThat(other.rows()).isEqualTo(member.rows());
    }
}
