package io.metastore.simulation;

import static io.metastore.simulation.Acknowledged.require;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.AddIndexRequest;
import io.metastore.api.admin.Index;
import io.metastore.api.admin.RemoveIndexRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.browse.FindRequest;
import io.metastore.node.browse.Found;
import io.metastore.node.browse.ReadPoint;
import io.metastore.query.Query;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** One client writes documents and searches them by a field, whose index it adds and removes. */
final class IndexRequests implements Supplier<Request<?>> {
    private static final ByteString PREFIX = ByteString.copyFromUtf8("docs/");
    private static final int KEYS = 6;
    private static final int COLORS = 3;
    private static final Index INDEX =
            Index.newBuilder().setName("colors").setPrefix(PREFIX).setField("color").build();

    private final Cluster cluster;
    private final KeyRequests keys;
    private final SplittableRandom random;
    private int documents;

    IndexRequests(Cluster cluster, KeyRequests keys) {
        this.cluster = cluster;
        this.keys = keys;
        this.random = cluster.scheduler().lane(cluster.world(), "documents").random();
    }

    @Override
    public Request<?> get() {
        int dice = random.nextInt(20);
        String color = "c" + random.nextInt(COLORS);
        if (dice == 0) {
            var request = RemoveIndexRequest.newBuilder().setName(INDEX.getName()).build();
            return new PlainRequest<>(
                    "remove the index",
                    (tenant, caller) -> tenant.indexService().remove(request, caller),
                    (done, sent) -> {},
                    error -> {});
        } else if (dice < 4) {
            var request = AddIndexRequest.newBuilder().setIndex(INDEX).build();
            return new PlainRequest<>(
                    "add the index",
                    (tenant, caller) -> tenant.indexService().add(request, caller),
                    (done, sent) -> {},
                    error -> {});
        }
        return dice < 12 ? put(color) : find(color);
    }

    private Request<?> put(String color) {
        String document = "{\"color\":\"%s\",\"number\":%d}".formatted(color, ++documents);
        return keys.put(
                PutRequest.newBuilder()
                        .setKey(PREFIX.concat(ByteString.copyFromUtf8("" + random.nextInt(KEYS))))
                        .setValue(ByteString.copyFromUtf8(document))
                        .setPrevKv(true)
                        .build());
    }

    private Request<?> find(String color) {
        Query query = Query.parse("", "color=" + color, "");
        var request =
                new FindRequest(
                        PREFIX,
                        ByteString.EMPTY,
                        FindRequest.Where.BOTH,
                        ByteString.EMPTY,
                        KEYS + 1,
                        ReadPoint.NEWEST,
                        query);
        return new PlainRequest<Found>(
                "find " + color,
                (tenant, caller) -> tenant.browsing().find(request, caller),
                (found, sent) -> check(color, found, sent),
                error -> {});
    }

    private void check(String color, Found found, Request.Sent sent) {
        require(
                found.revision() >= sent.revision(),
                "a search at %d after %d",
                found.revision(),
                sent.revision());
        ByteString end = found.next() == null ? ByteString.copyFromUtf8("docs0") : found.next();
        List<KeyValue> expected =
                cluster
                        .order()
                        .of(0)
                        .keys()
                        .range(KeyRange.of(PREFIX, end), found.revision())
                        .stream()
                        .filter(document -> document.getValue().toStringUtf8().contains(color))
                        .map(document -> document.toBuilder().clearValue().build())
                        .toList();
        List<KeyValue> hits = found.hits().stream().map(Found.Hit::version).toList();
        require(hits.equals(expected), "found %s instead of %s", hits, expected);
        cluster.scheduler()
                .count(found.index().isEmpty() ? "searches that scan" : "searches with an index");
    }
}
