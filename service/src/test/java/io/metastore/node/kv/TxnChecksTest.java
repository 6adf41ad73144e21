package io.metastore.node.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.command.Command;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class TxnChecksTest {
    private static final int OPS_MAX = 4;

    @Test
    void a_key_is_put_at_most_once_per_branch() {
        refused(EtcdError.DUPLICATE_KEY, success(put("a"), put("a")));
        refused(EtcdError.DUPLICATE_KEY, success(put("b"), delete("a", "c")));
        accepted(success(put("c"), delete("a", "c")));
        accepted(success(delete("a", "c"), delete("b", "")));
        accepted(TxnRequest.newBuilder().addSuccess(put("a")).addFailure(put("a")).build());
    }

    /** etcd takes these, and can lose other keys at the next compaction. */
    @Test
    void a_delete_of_every_key_from_one_on_covers_puts_too() {
        refused(EtcdError.DUPLICATE_KEY, success(delete("a", "\0"), put("z")));
        refused(EtcdError.DUPLICATE_KEY, success(put("a"), delete("a", "\0")));
        refused(EtcdError.DUPLICATE_KEY, success(delete("a", "\0"), nested(success(put("b")))));
        accepted(success(delete("b", "\0"), put("a")));
    }

    @Test
    void writes_of_nested_txns_count_towards_the_level_above() {
        TxnRequest eitherWay =
                TxnRequest.newBuilder().addSuccess(put("a")).addFailure(put("a")).build();
        accepted(success(nested(eitherWay)));
        refused(EtcdError.DUPLICATE_KEY, success(nested(eitherWay), put("a")));
        refused(EtcdError.DUPLICATE_KEY, success(nested(eitherWay), nested(eitherWay)));
        refused(EtcdError.DUPLICATE_KEY, success(nested(eitherWay), delete("a", "")));
        refused(EtcdError.DUPLICATE_KEY, success(nested(success(delete("a", ""))), put("a")));
    }

    @Test
    void a_nested_put_is_not_held_against_deletes_of_later_siblings() {
        accepted(success(nested(success(put("a"))), nested(success(delete("a", "")))));
        refused(
                EtcdError.DUPLICATE_KEY,
                success(nested(success(delete("a", ""))), nested(success(put("a")))));
    }

    @Test
    void nested_txns_get_the_operations_that_their_parent_leaves() {
        accepted(success(put("a"), put("b"), put("c"), put("d")));
        refused(EtcdError.TOO_MANY_OPS, success(put("a"), put("b"), put("c"), put("d"), put("e")));
        accepted(success(put("a"), nested(success(put("b"), put("c")))));
        refused(
                EtcdError.TOO_MANY_OPS,
                success(put("a"), put("b"), put("c"), nested(success(put("d")))));
    }

    @Test
    void every_part_is_checked_as_its_own_request_would_be() {
        refused(EtcdError.EMPTY_KEY, success(put("")));
        refused(EtcdError.EMPTY_KEY, success(delete("", "b")));
        refused(EtcdError.KEY_NOT_FOUND, success(RequestOp.getDefaultInstance()));
        refused(
                EtcdError.EMPTY_KEY,
                TxnRequest.newBuilder().addCompare(Compare.getDefaultInstance()).build());
        refused(
                EtcdError.TOO_MANY_OPS,
                TxnRequest.newBuilder()
                        .addAllCompare(
                                Collections.nCopies(
                                        OPS_MAX + 1, Compare.newBuilder().setKey(key("a")).build()))
                        .build());
    }

    @Test
    void txns_are_only_nested_as_deep_as_members_can_parse() throws Exception {
        TxnRequest deepest = success(put("a"));
        for (int i = 0; i < TxnChecks.NESTED_MAX; i++) {
            deepest = success(nested(deepest));
        }
        TxnChecks.txn(deepest, 128);
        Command command = Command.newBuilder().setTxn(deepest).build();
        assertThat(Command.parseFrom(command.toByteArray())).isEqualTo(command);

        TxnRequest tooDeep = success(nested(deepest));
        assertThatThrownBy(() -> TxnChecks.txn(tooDeep, 128))
                .hasMessage(EtcdError.TOO_MANY_OPS.message());
    }

    /** Comparing each put with each delete would take minutes. */
    @Test
    @Timeout(120)
    @Tag("slow")
    void many_operations_are_checked_quickly() {
        int[] number = {0};
        TxnRequest deletes = tree(2, () -> delete("a" + number[0]++, "a" + number[0] + "x"));
        TxnRequest puts = tree(2, () -> put("b" + number[0]++));
        TxnChecks.txn(success(nested(deletes), nested(puts)), 128);
    }

    /** A txn with 30 others at each level, and 60 operations in the innermost. */
    private static TxnRequest tree(int levels, Supplier<RequestOp> operation) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < (levels == 0 ? 60 : 30); i++) {
            txn.addSuccess(levels == 0 ? operation.get() : nested(tree(levels - 1, operation)));
        }
        return txn.build();
    }

    private static void refused(EtcdError error, TxnRequest txn) {
        assertThatThrownBy(() -> TxnChecks.txn(txn, OPS_MAX)).hasMessage(error.message());
    }

    private static void accepted(TxnRequest txn) {
        assertThatCode(() -> TxnChecks.txn(txn, OPS_MAX)).doesNotThrowAnyException();
    }

    private static TxnRequest success(RequestOp... ops) {
        return TxnRequest.newBuilder().addAllSuccess(List.of(ops)).build();
    }

    private static RequestOp nested(TxnRequest txn) {
        return RequestOp.newBuilder().setRequestTxn(txn).build();
    }

    private static RequestOp put(String key) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key(key)))
                .build();
    }

    private static RequestOp delete(String key, String end) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(key(key)).setRangeEnd(key(end)))
                .build();
    }

    private static ByteString key(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
