package io.metastore.node.runtime;

import io.metastore.api.EtcdException;
import io.metastore.apply.Outcome;
import io.metastore.command.Command;
import io.metastore.command.Command.RequestCase;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** How long commands took to apply and ranges to read. Any thread. */
public final class RequestTimes {
    /** From 0.1 ms to 52.4288 s, like etcd. */
    private static final long FIRST_NANOS = 100_000;

    private static final int BOUNDS = 20;

    /** Durations of successful and of failed requests. */
    public record Outcomes(DurationCounts succeeded, DurationCounts failed) {
        private Outcomes() {
            this(new DurationCounts(FIRST_NANOS, BOUNDS), new DurationCounts(FIRST_NANOS, BOUNDS));
        }
    }

    private final LongSupplier nanoTime;
    private final Outcomes ranges = new Outcomes();
    private final Map<RequestCase, Outcomes> commands = new EnumMap<>(RequestCase.class);

    RequestTimes(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        for (RequestCase kind : RequestCase.values()) {
            commands.put(kind, new Outcomes());
        }
    }

    /** Measures the commands of one entry, which are applied one after the other from now on. */
    public BiConsumer<Command, Outcome> entry() {
        return new EntryTimes();
    }

    private final class EntryTimes implements BiConsumer<Command, Outcome> {
        private long startNanos = nanoTime.getAsLong();

        @Override
        public void accept(Command command, Outcome outcome) {
            long now = nanoTime.getAsLong();
            Outcomes times = commands.get(command.getRequestCase());
            (outcome.isRefusal() ? times.failed() : times.succeeded()).add(now - startNanos);
            startNanos = now;
        }
    }

    /** Runs and measures the read of a range. */
    public <T> T range(Supplier<T> reading) {
        long startNanos = nanoTime.getAsLong();
        try {
            T answer = reading.get();
            ranges.succeeded().add(nanoTime.getAsLong() - startNanos);
            return answer;
        } catch (EtcdException e) {
            ranges.failed().add(nanoTime.getAsLong() - startNanos);
            throw e;
        }
    }

    public Outcomes ranges() {
        return ranges;
    }

    /** By kind of command. Every kind is present from the start. */
    public Map<RequestCase, Outcomes> commands() {
        return commands;
    }
}
