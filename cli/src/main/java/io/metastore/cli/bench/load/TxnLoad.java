package io.metastore.cli.bench.load;

import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.Compare.CompareResult;
import io.metastore.api.etcdserverpb.Compare.CompareTarget;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Workload;
import java.util.List;
import java.util.SplittableRandom;

/** Writes adjacent keys in transactions with one comparison that always succeeds. */
public final class TxnLoad implements Workload {
    private final LoadContext context;
    private final Keys keys;
    private final KeyOrder order;
    private final Values values;
    private final int putsEach;
    private final Series txns;

    public TxnLoad(LoadContext context, Keys keys, KeyOrder order, Values values, int putsEach) {
        this.context = context;
        this.keys = keys;
        this.order = order;
        this.values = values;
        this.putsEach = putsEach;
        this.txns = context.series("txn");
    }

    @Override
    public List<Series> series() {
        return List.of(txns);
    }

    @Override
    public List<Operation> prepare() {
        return context.operations(this::client);
    }

    private Operation client(int number) {
        var kv = KVGrpc.newStub(context.connection(number).channel());
        SplittableRandom random = context.random(number);
        return attempt -> kv.txn(request(random), UnaryAnswer.measuring(attempt, txns));
    }

    private TxnRequest request(SplittableRandom random) {
        long first = order.next(random);
        var request = TxnRequest.newBuilder().addCompare(holding(first));
        for (int i = 0; i < putsEach; i++) {
            var put =
                    PutRequest.newBuilder()
                            .setKey(keys.key(first + i))
                            .setValue(values.next(random));
            request.addSuccess(RequestOp.newBuilder().setRequestPut(put));
        }
        return request.build();
    }

    private Compare holding(long number) {
        return Compare.newBuilder()
                .setKey(keys.key(number))
                .setTarget(CompareTarget.VERSION)
                .setResult(CompareResult.GREATER)
                .setVersion(-1)
                .build();
    }
}
