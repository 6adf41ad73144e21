package io.metastore.cli.bench.load;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.run.Attempt;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Workload;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Sends one kind of request of the KV service, each to keys that its client draws.
 *
 * @param preparation runs before the first request
 */
public record KvLoad(LoadContext context, Series measured, Runnable preparation, Sender sender)
        implements Workload {
    /** Draws a request and sends it. */
    @FunctionalInterface
    interface Sender {
        void send(KVGrpc.KVStub kv, SplittableRandom random, Attempt attempt, Series series);
    }

    /**
     * How the keys are read.
     *
     * @param keysEach number of keys in each request
     * @param limit maximum number of returned keys; 0 for no limit
     * @param serializable whether to use serializable reads
     */
    public record Reading(long keysEach, long limit, boolean serializable) {}

    /** Writes single keys. */
    public static KvLoad put(LoadContext context, Keys keys, KeyOrder order, Values values) {
        Sender sender =
                (kv, random, attempt, series) ->
                        kv.put(
                                putOf(keys.key(order.next(random)), values.next(random)),
                                UnaryAnswer.measuring(attempt, series));
        return new KvLoad(context, context.series("put"), () -> {}, sender);
    }

    /** Reads ranges of adjacent keys. */
    public static KvLoad range(
            LoadContext context,
            Keys keys,
            KeyOrder order,
            Reading reading,
            KeyPreloader preloader) {
        Sender sender =
                (kv, random, attempt, series) ->
                        kv.range(
                                rangeOf(keys, order.next(random), reading),
                                UnaryAnswer.measuring(attempt, series));
        return new KvLoad(context, context.series("range"), preloader::run, sender);
    }

    /** Writes adjacent keys in transactions with one comparison that always succeeds. */
    public static KvLoad txn(
            LoadContext context, Keys keys, KeyOrder order, Values values, int putsEach) {
        Sender sender =
                (kv, random, attempt, series) -> {
                    long first = order.next(random);
                    var txn = TxnRequest.newBuilder().addCompare(holding(keys.key(first)));
                    for (int i = 0; i < putsEach; i++) {
                        PutRequest put = putOf(keys.key(first + i), values.next(random));
                        txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
                    }
                    kv.txn(txn.build(), UnaryAnswer.measuring(attempt, series));
                };
        return new KvLoad(context, context.series("txn"), () -> {}, sender);
    }

    @Override
    public List<Series> series() {
        return List.of(measured);
    }

    @Override
    public List<Operation> prepare() {
        preparation.run();
        return context.operations(this::client);
    }

    Operation client(int number) {
        var kv = KVGrpc.newStub(context.connection(number).channel());
        SplittableRandom random = context.random(number);
        return attempt -> sender.send(kv, random, attempt, measured);
    }

    private static PutRequest putOf(ByteString key, ByteString value) {
        return PutRequest.newBuilder().setKey(key).setValue(value).build();
    }

    private static RangeRequest rangeOf(Keys keys, long first, Reading reading) {
        var request = RangeRequest.newBuilder().setKey(keys.key(first)).setLimit(reading.limit());
        if (reading.keysEach() > 1) {
            request.setRangeEnd(keys.endOf(first + reading.keysEach() - 1));
        }
        return request.setSerializable(reading.serializable()).build();
    }

    private static Compare holding(ByteString key) {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.GREATER)
                .setVersion(-1)
                .build();
    }
}
