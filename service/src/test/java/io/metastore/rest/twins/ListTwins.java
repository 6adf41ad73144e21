package io.metastore.rest.twins;

import static io.metastore.rest.twins.Twins.CALLER;
import static io.metastore.rest.twins.Twins.bytes;
import static io.metastore.rest.twins.Twins.join;

import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.node.kv.KvService;
import java.util.List;
import java.util.stream.Collectors;

/** Calls for ranges of keys. */
final class ListTwins {
    private final Twins twins;
    private final KvService grpc;

    ListTwins(Twins twins) {
        this.twins = twins;
        this.grpc = twins.grpc().tenant().kv();
    }

    void compare() throws Exception {
        lists("/kv", "");
        lists("/api/v1/keys", "/data");
    }

    /**
     * @param data where the answer has its content
     */
    private void lists(String path, String data) throws Exception {
        for (String key : List.of("r/a", "r/b", "r/c")) {
            twins.same("PUT", "/kv/" + key, "x", "", () -> put(key));
        }
        var range = RangeRequest.newBuilder().setKey(bytes("r/")).setRangeEnd(bytes("r0")).build();
        twins.same("GET", path + "?prefix=r/", "", data + "/items", () -> names(range));
        var last = range.toBuilder().setSortOrder(SortOrder.DESCEND).setLimit(1).build();
        String query = "?start=r/&end=r0&order=descending&limit=1";
        twins.same("GET", path + query, "", data + "/items", () -> names(last));
        var all = DeleteRangeRequest.newBuilder().setKey(bytes("r/")).setRangeEnd(bytes("r0"));
        twins.same(
                "DELETE",
                path + "?prefix=r/&expected=3",
                "",
                data + "/deleted",
                () -> join(grpc.deleteRange(all.build(), CALLER)).getDeleted() + "");
    }

    private String put(String key) throws Exception {
        var request = PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes("x")).build();
        join(grpc.put(request, CALLER));
        return "";
    }

    private String names(RangeRequest request) throws Exception {
        return join(grpc.range(request, CALLER)).getKvsList().stream()
                .map(entry -> entry.getKey().toStringUtf8())
                .collect(Collectors.joining(" "));
    }
}
