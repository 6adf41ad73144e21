package io.metastore.node.limits;

import io.metastore.api.tenant.TenantLoad;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** The requests of one tenant at this member. Any thread. */
public final class TenantCounts {
    final LongAdder writes = new LongAdder();
    final LongAdder reads = new LongAdder();
    final LongAdder delays = new LongAdder();
    final LongAdder refusals = new LongAdder();
    final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger arrivals = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();

    /** The counts at one moment. */
    private record Sample(long nanos, long writes, long reads, long delays, long refusals) {}

    private Sample last;
    private volatile TenantLoad rates = TenantLoad.getDefaultInstance();

    public TenantCounts(long nanos) {
        last = new Sample(nanos, 0, 0, 0, 0);
    }

    public long writes() {
        return writes.sum();
    }

    public long reads() {
        return reads.sum();
    }

    /** The requests that have waited for a rate. */
    public long delays() {
        return delays.sum();
    }

    /** The requests and connections that a limit has refused. */
    public long refusals() {
        return refusals.sum();
    }

    public void refused() {
        refusals.increment();
    }

    /** A connection has come by a host name of the tenant, which is moving here. */
    public void arrived() {
        arrivals.incrementAndGet();
    }

    /** Those who accept and close connections keep it up. */
    public AtomicInteger connections() {
        return connections;
    }

    /** Begins the next interval of the rates. One thread. */
    public void sample(long nanos) {
        var now = new Sample(nanos, writes(), reads(), delays(), refusals());
        double seconds = Math.max(1, nanos - last.nanos()) / 1e9;
        rates =
                TenantLoad.newBuilder()
                        .setWritesPerSecond((now.writes() - last.writes()) / seconds)
                        .setReadsPerSecond((now.reads() - last.reads()) / seconds)
                        .setDelaysPerSecond((now.delays() - last.delays()) / seconds)
                        .setRefusalsPerSecond((now.refusals() - last.refusals()) / seconds)
                        .build();
        last = now;
    }

    /** The rates of the last interval, and the connections now. */
    public TenantLoad.Builder load() {
        return rates.toBuilder()
                .setConnections(connections.get())
                .setRequests(requests.get())
                .setArrivals(arrivals.get());
    }
}
