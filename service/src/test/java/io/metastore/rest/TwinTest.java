package io.metastore.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.Compare.CompareResult;
import io.metastore.api.etcdserverpb.Compare.CompareTarget;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.node.SoloMember;
import io.metastore.node.access.Caller;
import io.metastore.node.kv.KvService;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Two members get the same requests, one over HTTP and the other as gRPC hands them to the node.
 * After each request, both have the same keys, versions and revisions.
 */
final class TwinTest {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final Caller CALLER = Caller.ofMember(Runnable::run);

    @RegisterExtension static final RestFixture REST = new RestFixture();

    private final Random random = new Random(11);
    private long lastSeen;

    @Test
    @Tag("slow")
    void http_and_grpc_leave_the_same_state() throws Exception {
        try (SoloMember twin = new SoloMember()) {
            KvService overHttp = REST.node().tenant().kv();
            KvService overGrpc = twin.node().tenant().kv();
            for (int step = 0; step < 300; step++) {
                String key = "k" + random.nextInt(5);
                boolean done =
                        switch (random.nextInt(5)) {
                            case 0 -> delete(overGrpc, key);
                            case 1 -> create(overGrpc, key, "c" + step);
                            case 2 -> replace(overGrpc, key, "r" + step);
                            default -> put(overGrpc, key, "p" + step);
                        };
                RangeResponse http = all(overHttp);
                assertThat(http.getKvsList())
                        .as("after step %d, done: %s", step, done)
                        .isEqualTo(all(overGrpc).getKvsList());
                assertThat(http.getHeader().getRevision())
                        .isEqualTo(all(overGrpc).getHeader().getRevision());
                List<KeyValue> entries = http.getKvsList();
                lastSeen = entries.isEmpty() ? 0 : entries.get(0).getModRevision();
            }
        }
    }

    private boolean put(KvService twin, String key, String value) throws Exception {
        REST.put("/kv/" + key, value);
        return twin(twin, key, value, -1);
    }

    private boolean create(KvService twin, String key, String value) throws Exception {
        HttpResponse<String> response = REST.put("/kv/" + key, value, "If-None-Match", "*");
        boolean done = twin(twin, key, value, 0);
        assertThat(response.statusCode()).isEqualTo(done ? 201 : 412);
        return done;
    }

    private boolean replace(KvService twin, String key, String value) throws Exception {
        HttpResponse<String> response =
                REST.put("/store/" + key, value, "If-Match", "\"" + lastSeen + "\"");
        boolean done = twin(twin, key, value, lastSeen);
        assertThat(response.statusCode() == 412).isEqualTo(!done);
        return done;
    }

    private static boolean delete(KvService twin, String key) throws Exception {
        HttpResponse<String> response = REST.send("DELETE", "/kv/" + key, "");
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(bytes(key));
        long deleted =
                twin.txn(txn.build(), CALLER)
                        .toCompletableFuture()
                        .join()
                        .getResponses(0)
                        .getResponseDeleteRange()
                        .getDeleted();
        assertThat(response.body()).isEqualTo("{\"deleted\":" + deleted + "}");
        return deleted > 0;
    }

    /**
     * Puts a key if it has a mod revision.
     *
     * @param modRevision 0 if it must not exist, -1 for no condition
     */
    private static boolean twin(KvService twin, String key, String value, long modRevision) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        if (modRevision >= 0) {
            txn.addCompareBuilder()
                    .setKey(bytes(key))
                    .setTarget(CompareTarget.MOD)
                    .setResult(CompareResult.EQUAL)
                    .setModRevision(modRevision);
        }
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(bytes(key)).setValue(bytes(value));
        return twin.txn(txn.build(), CALLER).toCompletableFuture().join().getSucceeded();
    }

    private static RangeResponse all(KvService kv) throws EtcdException {
        return kv.range(RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build(), CALLER)
                .toCompletableFuture()
                .join();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
