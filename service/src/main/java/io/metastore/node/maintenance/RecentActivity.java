package io.metastore.node.maintenance;

import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.TaskScheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records what this member does: its figures of the last hour, and the routine events of its
 * timeline. It reads counters that exist anyway, so requests pay nothing for it. Any thread.
 */
public final class RecentActivity {
    public static final long SAMPLE_MILLIS = 5_000;

    /** An hour. */
    static final int SAMPLES_MAX = 720;

    /**
     * The figures of the time since the sample before.
     *
     * @param responseMillis what 99 % of the requests for keys and leases did not exceed; null if
     *     there were none
     * @param syncMillis the same for writing the log to the disk
     */
    public record Sample(
            long unixMillis,
            float writesPerSecond,
            float readsPerSecond,
            @Nullable Integer responseMillis,
            @Nullable Integer syncMillis,
            long watchers,
            long leases,
            long connections,
            long dataBytes) {}

    private final MaintenanceEvents events;
    private final TaskScheduler background;
    private final Deque<Sample> samples = new ArrayDeque<>();

    public RecentActivity(MaintenanceEvents events, TaskScheduler background) {
        this.events = events;
        this.background = background;
    }

    /**
     * Begins when the member has caught up.
     *
     * @param sampler comes from outside, because the node does not know its connections and calls
     */
    public void start(Supplier<Sample> sampler) {
        events.tick();
        background.every(MaintenanceEvents.TICK_MILLIS, events::tick);
        background.every(SAMPLE_MILLIS, () -> add(sampler.get()));
    }

    /** Brings the timeline up to date. */
    public void noteEvents() {
        events.tick();
    }

    synchronized void add(Sample sample) {
        // After the clock was set back, the samples would not be in the order of their times.
        while (!samples.isEmpty() && samples.getLast().unixMillis() >= sample.unixMillis()) {
            samples.removeLast();
        }
        samples.addLast(sample);
        if (samples.size() > SAMPLES_MAX) {
            samples.removeFirst();
        }
    }

    /** The samples after a time, the oldest first. Needs no leader. */
    public CompletionStage<List<Sample>> samples(long afterMillis, Caller caller) {
        return caller.telling(StatusRequest.getDefaultInstance(), () -> after(afterMillis));
    }

    synchronized List<Sample> after(long unixMillis) {
        return samples.stream().filter(sample -> sample.unixMillis() > unixMillis).toList();
    }
}
