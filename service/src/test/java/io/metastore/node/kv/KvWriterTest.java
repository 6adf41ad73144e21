package io.metastore.node.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.command.Command;
import io.metastore.log.LimitWarning;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.access.Caller;
import io.metastore.node.limits.MessageMemory;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class KvWriterTest {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final MessageMemory memory =
            new MessageMemory(1 << 20, 7_000, 3_000, member.timer::nanoTime);
    private final KvWriter writer =
            new KvWriter(
                    member.store,
                    member.proposals,
                    new ResponseBuilder(memory, Runnable::run),
                    1 << 20);

    @BeforeEach
    void fill() {
        member.lead(1);
        for (int i = 0; i < 20; i++) {
            member.carryOut(put("key" + i, 1000));
        }
    }

    private static Command put(String key, int valueBytes) {
        return Command.newBuilder()
                .setPut(
                        PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setValue(ByteString.copyFrom(new byte[valueBytes])))
                .build();
    }

    private CompletableFuture<TxnResponse> putAndRanges(int ranges) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(ByteString.copyFromUtf8("new"));
        for (int i = 0; i < ranges; i++) {
            txn.addSuccess(
                    RequestOp.newBuilder()
                            .setRequestRange(
                                    RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO)));
        }
        return writer.txn(txn.build(), Caller.ofMember(Runnable::run)).toCompletableFuture();
    }

    @Test
    void a_refusal_is_reported_with_its_limit() {
        long before = LimitWarning.WRITE_RESPONSE.times();

        assertThat(putAndRanges(100)).isCompletedExceptionally();

        assertThat(LimitWarning.WRITE_RESPONSE.times()).isEqualTo(before + 1);
    }

    @Test
    void a_txn_whose_answer_could_never_be_held_is_not_carried_out() {
        CompletableFuture<TxnResponse> answer = putAndRanges(100);
        member.applySent();

        assertThatThrownBy(answer::join)
                .hasMessageContaining(EtcdError.REQUEST_TOO_LARGE.message());
        assertThat(member.isThere("new")).isFalse();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void the_memory_for_an_answer_is_taken_before_and_given_back_after() {
        CompletableFuture<TxnResponse> answer = putAndRanges(5);
        assertThat(memory.usedBytes()).isGreaterThan(5 * 20_000);

        member.applySent();

        assertThat(answer.join().getResponses(5).getResponseRange().getKvsCount()).isEqualTo(21);
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_state_that_has_grown_since_is_told_in_the_answer() {
        int next = member.sent.size();
        CompletableFuture<TxnResponse> answer = putAndRanges(5);
        member.submit(put("large", 300_000));
        // The put overtakes the txn, as one of another member can.
        member.sent.add(member.sent.remove(next));
        member.applySent();

        assertThatThrownBy(answer::join).hasMessageContaining(EtcdError.ANSWER_TOO_LARGE.message());
        assertThat(member.isThere("new")).isTrue();
        assertThat(memory.usedBytes()).isZero();
    }
}
