package io.metastore.rest.twins;

import io.metastore.api.admin.AddIndexRequest;
import io.metastore.api.admin.Index;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.admin.RemoveIndexRequest;
import io.metastore.node.index.IndexService;

/** Calls for indexes. */
final class IndexTwins {
    private static final String ALL = "/api/v1/indexes";

    private final Twins twins;
    private final IndexService grpc;

    IndexTwins(Twins twins) {
        this.twins = twins;
        this.grpc = twins.grpc().tenant().indexService();
    }

    void compare() throws Exception {
        var add =
                AddIndexRequest.newBuilder()
                        .setIndex(Index.newBuilder().setName("a").setField("f"))
                        .build();
        twins.same(
                "POST",
                ALL,
                "{'name':'a','field':'f'}",
                "/data/field",
                () -> Twins.join(grpc.add(add, Twins.CALLER)).getIndex().getField());
        var list = ListIndexesRequest.getDefaultInstance();
        twins.same(
                "GET",
                ALL,
                "",
                "/data/items/0/name",
                () -> Twins.join(grpc.list(list, Twins.CALLER)).getIndexes(0).getIndex().getName());
        var remove = RemoveIndexRequest.newBuilder().setName("a").build();
        Twins.Twin removal =
                () -> Twins.join(grpc.remove(remove, Twins.CALLER)).getIndex().getField();
        twins.same("DELETE", ALL + "/a", "", "/data/field", removal);
        twins.same("DELETE", ALL + "/a", "", "/code", removal);
    }
}
