package io.metastore.cli.bench.load;

import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Workload;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Reads and writes in random order. */
public final class MixedLoad implements Workload {
    public static final int PERCENT = 100;

    private final LoadContext context;
    private final int readPercent;
    private final KvLoad reads;
    private final KvLoad writes;

    public MixedLoad(LoadContext context, int readPercent, KvLoad reads, KvLoad writes) {
        this.context = context;
        this.readPercent = readPercent;
        this.reads = reads;
        this.writes = writes;
    }

    @Override
    public List<Series> series() {
        return Stream.concat(reads.series().stream(), writes.series().stream()).toList();
    }

    @Override
    public List<Operation> prepare() {
        List<Operation> reading = reads.prepare();
        List<Operation> writing = writes.prepare();
        return context.operations(i -> drawn(context.random(i), reading.get(i), writing.get(i)));
    }

    private Operation drawn(SplittableRandom random, Operation read, Operation write) {
        return attempt -> (random.nextInt(PERCENT) < readPercent ? read : write).start(attempt);
    }
}
