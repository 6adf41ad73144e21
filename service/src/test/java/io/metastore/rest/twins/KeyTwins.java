package io.metastore.rest.twins;

import static io.metastore.rest.twins.Twins.CALLER;
import static io.metastore.rest.twins.Twins.bytes;
import static io.metastore.rest.twins.Twins.join;

import io.metastore.api.etcdserverpb.Compare.CompareTarget;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.node.kv.KvService;
import java.util.List;

/** Calls for single keys, and several of them at once. */
final class KeyTwins {
    private final Twins twins;
    private final KvService grpc;

    KeyTwins(Twins twins) {
        this.twins = twins;
        this.grpc = twins.grpc().tenant().kv();
    }

    void compare() throws Exception {
        raw();
        json();
        store();
        batch();
        txn();
    }

    /** Both ways to name a key. */
    private void raw() throws Exception {
        for (String path : List.of("/kv/p/b", "/kv?key=p/b")) {
            twins.same("PUT", path, "2", "", () -> put("p/b", "2", ""));
            twins.same("GET", path, "", "", () -> get("p/b").getValue().toStringUtf8());
            twins.same("DELETE", path, "", "/deleted", () -> delete("p/b"));
        }
        var future = RangeRequest.newBuilder().setKey(bytes("p/b")).setRevision(99).build();
        twins.same(
                "GET",
                "/kv/p/b?revision=99",
                "",
                "/code",
                () -> join(grpc.range(future, CALLER)).toString());
    }

    private void json() throws Exception {
        for (String path : List.of("/api/v1/keys/p/a", "/api/v1/keys?key=p/a")) {
            twins.same(
                    "PUT", path, "{'value':'1'}", "/revision", () -> put("p/a", "1", "revision"));
            twins.same(
                    "PUT",
                    path,
                    "{'value':'3','prevKv':true}",
                    "/data/prev/value",
                    () -> put("p/a", "3", "previous"));
            twins.same("GET", path, "", "/data/version", () -> get("p/a").getVersion() + "");
            twins.same("DELETE", path, "", "/data/deleted", () -> delete("p/a"));
        }
    }

    private void store() throws Exception {
        twins.same("PUT", "/store/s", "1", "", () -> put("s", "1", ""));
        twins.same("GET", "/store/s", "", "", () -> get("s").getValue().toStringUtf8());
        twins.same("DELETE", "/store/s", "", "/deleted", () -> delete("s"));
    }

    private void batch() throws Exception {
        twins.same(
                "POST",
                "/api/v1/batch",
                "{'operations':[{'op':'put','key':'t/a','value':'1','ifRevision':0},"
                        + "{'op':'put','key':'t/b','value':'2'}]}",
                "/code",
                () -> {
                    TxnRequest.Builder txn = TxnRequest.newBuilder();
                    txn.addCompareBuilder().setKey(bytes("t/a")).setTarget(CompareTarget.MOD);
                    txn.addSuccessBuilder().setRequestPut(request("t/a", "1"));
                    txn.addSuccessBuilder().setRequestPut(request("t/b", "2"));
                    return join(grpc.txn(txn.build(), CALLER)).getSucceeded() ? "OK" : "";
                });
    }

    private void txn() throws Exception {
        twins.same(
                "POST",
                "/api/v1/txn",
                "{'compare':[{'key':'t/a','value':'other'}],'success':[{'op':'delete','key':'t/a'}],"
                        + "'failure':[{'op':'put','key':'t/c','value':'3'}]}",
                "/data/succeeded",
                () -> {
                    TxnRequest.Builder txn = TxnRequest.newBuilder();
                    txn.addCompareBuilder()
                            .setKey(bytes("t/a"))
                            .setTarget(CompareTarget.VALUE)
                            .setValue(bytes("other"));
                    txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(bytes("t/a"));
                    txn.addFailureBuilder().setRequestPut(request("t/c", "3"));
                    return join(grpc.txn(txn.build(), CALLER)).getSucceeded() + "";
                });
    }

    /** Returns the revision, the previous value, or nothing, as the answer over HTTP. */
    private String put(String key, String value, String wanted) throws Exception {
        var request = request(key, value).toBuilder().setPrevKv(true).build();
        var response = join(grpc.put(request, CALLER));
        return switch (wanted) {
            case "revision" -> response.getHeader().getRevision() + "";
            case "previous" -> response.getPrevKv().getValue().toStringUtf8();
            default -> "";
        };
    }

    private static PutRequest request(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    }

    private KeyValue get(String key) throws Exception {
        var request = RangeRequest.newBuilder().setKey(bytes(key)).build();
        return join(grpc.range(request, CALLER)).getKvs(0);
    }

    private String delete(String key) throws Exception {
        var request = DeleteRangeRequest.newBuilder().setKey(bytes(key)).build();
        return join(grpc.deleteRange(request, CALLER)).getDeleted() + "";
    }
}
