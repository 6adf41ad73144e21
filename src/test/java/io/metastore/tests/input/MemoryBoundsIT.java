package io.metastore.tests.input;

import static io.metastore.tests.client.Requests.OPEN_END;
import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.op;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members have a heap of 512 MiB in these tests. No client request may exhaust it. */
@OnCluster(members = 1, products = Product.METASTORE, storages = Storage.MEMORY)
@Tag("real-time")
final class MemoryBoundsIT {
    private static final int VALUE_BYTES = 1_400_000;
    private static final int REFUSALS = 6;

    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(OPEN_END).setRangeEnd(OPEN_END).build();

    private final Launcher launcher;

    MemoryBoundsIT(Launcher launcher) {
        this.launcher = launcher;
    }

    private static PutRequest large(int number) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("large" + number))
                .setValue(ByteString.copyFrom(new byte[VALUE_BYTES]))
                .build();
    }

    @Test
    void neither_answers_nor_the_state_fill_the_heap() {
        try (Cluster cluster = launcher.start()) {
            Client client = cluster.client();
            int written = 0;
            while (written < 12) {
                client.kv().put(large(written++));
            }
            refuseLargeAnswer(client);

            written += putUntilRefused(client, written);
            goOnRegardless(client, written);
            cluster.member(0).kill();
            cluster.start();
            RangeRequest count = ALL.toBuilder().setCountOnly(true).build();
            assertThat(cluster.client().kv().range(count).getCount()).isEqualTo(written);
        }
    }

    private static void refuseLargeAnswer(Client client) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(op(put("new", "1")));
        for (int i = 0; i < 100; i++) {
            txn.addSuccess(op(ALL));
        }
        assertThatThrownBy(() -> client.kv().txn(txn.build()))
                .hasMessageContaining("etcdserver: request is too large");
        assertThat(client.kv().range(get("new")).getCount()).isZero();
    }

    /** Returns the number of written keys. There is no room for all of them. */
    private static int putUntilRefused(Client client, int first) {
        int[] written = {0};
        assertThatThrownBy(
                        () -> {
                            while (written[0] < 400) {
                                client.kv().put(large(first + written[0]));
                                written[0]++;
                            }
                        })
                .hasMessageContaining("etcdserver: mvcc: database space exceeded");
        return written[0];
    }

    /** A client that goes on regardless gets the same error each time. */
    private static void goOnRegardless(Client client, int first) {
        for (int i = 0; i < REFUSALS; i++) {
            PutRequest refused = large(first + i);
            assertThatThrownBy(() -> client.kv().put(refused))
                    .hasMessageContaining("etcdserver: mvcc: database space exceeded");
        }
    }
}
