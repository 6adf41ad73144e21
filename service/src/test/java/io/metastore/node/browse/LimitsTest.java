package io.metastore.node.browse;

import static io.metastore.node.browse.StateFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.index.Lookup;
import io.metastore.query.Query;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What one request does at most, however much there is. */
final class LimitsTest {
    private static final ReadableKeys ALL =
            new ReadableKeys(List.of(KeyRange.ofPrefix(ByteString.EMPTY)), false);

    @Test
    void a_search_ends_after_a_second_and_says_where_to_go_on() {
        try (StateFixture state = StateFixture.inMemory()) {
            for (int i = 0; i < 5; i++) {
                state.put("k" + i, "wanted");
            }
            FindRequest request =
                    new FindRequest(
                            ByteString.EMPTY,
                            bytes("wanted"),
                            FindRequest.Where.VALUE,
                            ByteString.EMPTY,
                            10,
                            ReadPoint.NEWEST,
                            Query.NONE);
            AtomicLong nanos = new AtomicLong();

            // Each look at the clock takes 0.6 seconds.
            TextSearch search =
                    new TextSearch(
                            request, ALL, AnswerRoom.UNBOUNDED, () -> nanos.addAndGet(600_000_000));

            try (ReadTxn txn = state.store.read()) {
                Found found = search.run(txn, Lookup.NONE);
                assertThat(found.scanned()).isEqualTo(1);
                assertThat(found.next()).isEqualTo(bytes("k1"));
            }
        }
    }

    @Test
    void a_count_ends_at_its_limit_and_says_so() {
        try (StateFixture state = StateFixture.inMemory()) {
            state.write(
                    txn -> {
                        for (int i = 0; i <= KeyCount.KEYS_MAX; i++) {
                            txn.put(bytes("k" + i), ByteString.EMPTY, 0);
                        }
                    });

            try (ReadTxn txn = state.store.read()) {
                assertThat(KeyCount.of(txn, ALL, 0))
                        .isEqualTo(new KeyCount(KeyCount.KEYS_MAX, true));
            }
        }
    }
}
