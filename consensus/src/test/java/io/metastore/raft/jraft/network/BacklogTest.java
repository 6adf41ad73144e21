package io.metastore.raft.jraft.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BacklogTest {
    private long applied;
    private long term = 1;
    private final Backlog backlog = new Backlog(250, () -> applied);

    /** Receives an entry of 100 bytes, and returns the index that its confirmation waits for. */
    private long receive(long index, long committed) {
        return backlog.add(
                AppendEntriesRequest.newBuilder()
                        .setTerm(term)
                        .setPrevLogIndex(index - 1)
                        .setCommittedIndex(committed)
                        .addEntries(
                                EntryMeta.newBuilder()
                                        .setTerm(term)
                                        .setType(EntryType.ENTRY_TYPE_DATA))
                        .setData(ByteString.copyFrom(new byte[100]))
                        .buildPartial());
    }

    @Test
    void a_follower_with_a_current_log_waits_for_its_apply_thread() {
        assertThat(List.of(receive(1, 0), receive(2, 1), receive(3, 2)))
                .containsExactly(0L, 0L, 2L);
        applied = 2;
        assertThat(receive(4, 3)).isZero();
    }

    @Test
    void it_never_waits_for_what_is_not_committed_or_was_replaced() {
        assertThat(List.of(receive(1, 0), receive(2, 0), receive(3, 0))).containsOnly(0L);
        term = 2;
        assertThat(List.of(receive(4, 3), receive(5, 3), receive(6, 3))).containsOnly(0L);
    }

    @Test
    void a_repeated_request_counts_once() {
        assertThat(List.of(receive(1, 1), receive(1, 1), receive(1, 1))).containsOnly(0L);
    }
}
