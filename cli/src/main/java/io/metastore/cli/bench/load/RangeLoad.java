package io.metastore.cli.bench.load;

import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Workload;
import java.util.List;
import java.util.SplittableRandom;

/** Reads ranges of adjacent keys. */
public final class RangeLoad implements Workload {
    /**
     * How the keys are read.
     *
     * @param keysEach number of keys in each request
     * @param limit maximum number of returned keys; 0 for no limit
     * @param serializable whether to use serializable reads
     */
    public record Reading(long keysEach, long limit, boolean serializable) {}

    private final LoadContext context;
    private final Keys keys;
    private final KeyOrder order;
    private final Reading reading;
    private final KeyPreloader preloader;
    private final Series ranges;

    public RangeLoad(
            LoadContext context,
            Keys keys,
            KeyOrder order,
            Reading reading,
            KeyPreloader preloader) {
        this.context = context;
        this.keys = keys;
        this.order = order;
        this.reading = reading;
        this.preloader = preloader;
        this.ranges = context.series("range");
    }

    @Override
    public List<Series> series() {
        return List.of(ranges);
    }

    @Override
    public List<Operation> prepare() {
        preloader.run();
        return context.operations(this::client);
    }

    Operation client(int number) {
        var kv = KVGrpc.newStub(context.connection(number).channel());
        SplittableRandom random = context.random(number);
        return attempt -> kv.range(request(random), UnaryAnswer.measuring(attempt, ranges));
    }

    private RangeRequest request(SplittableRandom random) {
        long first = order.next(random);
        var request =
                RangeRequest.newBuilder()
                        .setKey(keys.key(first))
                        .setLimit(reading.limit())
                        .setSerializable(reading.serializable());
        if (reading.keysEach() > 1) {
            request.setRangeEnd(keys.endOf(first + reading.keysEach() - 1));
        }
        return request.build();
    }
}
