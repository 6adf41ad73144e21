package io.metastore.node.top;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.TopRequest;
import io.metastore.api.admin.TopResponse;
import io.metastore.api.admin.TopRow;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.node.Node;
import io.metastore.node.SoloMember;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Origin;
import io.metastore.node.kv.ListingTail;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
final class CountedReadsTest {
    private static final int INTERVAL_MILLIS = 100;

    private static final RangeRequest RANGE =
            RangeRequest.newBuilder()
                    .setKey(copyFromUtf8("a/"))
                    .setRangeEnd(copyFromUtf8("a0"))
                    .build();

    @Test
    void a_streamed_range_counts_with_its_pieces_unless_its_client_is_unknown() throws Exception {
        try (var member = new SoloMember()) {
            Node node = member.node();
            var put =
                    PutRequest.newBuilder()
                            .setKey(copyFromUtf8("a/1"))
                            .setValue(copyFromUtf8("x".repeat(10_000)));
            node.tenant()
                    .kv()
                    .put(put.build(), Caller.ofMember(Runnable::run))
                    .toCompletableFuture()
                    .join();
            assertThat(node.tenant().callers().wantOrigins()).isFalse();

            TopResponse top = measureReads(node, INTERVAL_MILLIS);

            assertThat(hasValue(top)).as(top.toString()).isTrue();
            assertThat(top.getConnectionsList()).map(TopRow::getAddress).containsExactly("h:1");
            assertThat(top.getKeysList()).map(TopRow::getKey).containsExactly(RANGE.getKey());
            assertThat(node.tenant().callers().wantOrigins()).isFalse();
        }
    }

    private static boolean hasValue(TopResponse top) {
        return top.getTotal().getBytes() > 10_000 * top.getTotal().getRequests();
    }

    /** Measures again if the reads have outlasted the interval, whatever it has counted. */
    private static TopResponse measureReads(Node node, int intervalMillis) {
        long start = System.nanoTime();
        var top =
                node.services()
                        .top()
                        .measure(TopRequest.newBuilder().setIntervalMillis(intervalMillis).build());
        for (Origin origin : new Origin[] {new Origin("h:1", "grpc"), Origin.UNKNOWN}) {
            Caller caller = node.tenant().callers().anonymous(origin, Runnable::run);
            try (ListingTail tail =
                    node.tenant()
                            .kv()
                            .rangeStream(RANGE, caller)
                            .toCompletableFuture()
                            .join()
                            .tail()) {
                while (tail != null && tail.hasNext()) {
                    tail.next().toCompletableFuture().join();
                }
            }
        }
        long tookMillis = (System.nanoTime() - start) / 1_000_000;
        TopResponse counted = top.toCompletableFuture().join();
        if (tookMillis < intervalMillis) {
            return counted;
        }
        System.out.printf("repeating, because the reads took %d ms%n", tookMillis);
        return measureReads(node, 2 * intervalMillis);
    }
}
