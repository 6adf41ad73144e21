package io.metastore.node.limits;

import io.metastore.api.tenant.TenantLoad;
import io.metastore.node.runtime.DurationCounts;
import io.metastore.tracing.Phase;
import io.metastore.tracing.RequestTrace;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** The requests of one tenant at this member. Any thread. */
public final class TenantCounts {
    final LongAdder writes = new LongAdder();
    final LongAdder reads = new LongAdder();
    private final LongAdder delays = new LongAdder();
    private final LongAdder waitedNanos = new LongAdder();
    private final DurationCounts latencies = new DurationCounts(1_000_000, 14);
    final LongAdder refusals = new LongAdder();
    final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger arrivals = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();

    /** The counts at one moment. */
    private record Sample(
            long nanos, long writes, long reads, long delays, long refusals, long waited) {}

    /** Tells the time that one request waits for a limit from the rest of its time. */
    private final class Request implements RequestTrace {
        private final AtomicLong waited = new AtomicLong();
        private RequestTrace span = NONE;

        @Override
        public RequestTrace with(RequestTrace sampled) {
            span = sampled;
            return this;
        }

        @Override
        public boolean isOn() {
            return span.isOn();
        }

        @Override
        public void passed(Phase phase, long startNanos, long endNanos) {
            span.passed(phase, startNanos, endNanos);
        }

        @Override
        public void waited(long nanos) {
            waited.addAndGet(nanos);
        }

        @Override
        public long answered(long nanos) {
            long served = Math.max(0, nanos - waited.get());
            latencies.add(served);
            return served;
        }
    }

    private Sample last;
    private volatile TenantLoad rates = TenantLoad.getDefaultInstance();

    public TenantCounts(long nanos) {
        last = new Sample(nanos, 0, 0, 0, 0, 0);
    }

    /** The trace of a request that begins. */
    public RequestTrace request() {
        return new Request();
    }

    /** A request waits so long for a limit. */
    void delayed(RequestTrace request, long nanos) {
        delays.increment();
        waitedNanos.add(nanos);
        request.waited(nanos);
    }

    public double waitedSeconds() {
        return waitedNanos.sum() / 1e9;
    }

    /** The p99 of the last interval, without waiting for limits; 0 if there was no request. */
    public double latencySeconds() {
        return rates.getLatencyMillis() / 1e3;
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
        var now = new Sample(nanos, writes(), reads(), delays(), refusals(), waitedNanos.sum());
        long waitNanos = (now.waited() - last.waited()) / Math.max(1, now.delays() - last.delays());
        double seconds = Math.max(1, nanos - last.nanos()) / 1e9;
        rates =
                TenantLoad.newBuilder()
                        .setWritesPerSecond((now.writes() - last.writes()) / seconds)
                        .setReadsPerSecond((now.reads() - last.reads()) / seconds)
                        .setDelaysPerSecond((now.delays() - last.delays()) / seconds)
                        .setRefusalsPerSecond((now.refusals() - last.refusals()) / seconds)
                        .setLatencyMillis((int) (latencies.drain(0.99) / 1_000_000))
                        .setWaitMillis((int) (waitNanos / 1_000_000))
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
