package io.metastore.cli.bench.load;

import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Workload;
import java.util.List;
import java.util.SplittableRandom;

/** Writes single keys. */
public final class PutLoad implements Workload {
    private final LoadContext context;
    private final Keys keys;
    private final KeyOrder order;
    private final Values values;
    private final Series puts;

    public PutLoad(LoadContext context, Keys keys, KeyOrder order, Values values) {
        this.context = context;
        this.keys = keys;
        this.order = order;
        this.values = values;
        this.puts = context.series("put");
    }

    @Override
    public List<Series> series() {
        return List.of(puts);
    }

    @Override
    public List<Operation> prepare() {
        return context.operations(this::client);
    }

    Operation client(int number) {
        var kv = KVGrpc.newStub(context.connection(number).channel());
        SplittableRandom random = context.random(number);
        return attempt -> kv.put(request(random), UnaryAnswer.measuring(attempt, puts));
    }

    private PutRequest request(SplittableRandom random) {
        return PutRequest.newBuilder()
                .setKey(keys.key(order.next(random)))
                .setValue(values.next(random))
                .build();
    }
}
