package io.metastore.node.traffic;

import io.metastore.api.admin.TopRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The measurements that run on this member. Any thread. */
public final class Traffic {
    /** Each measurement has its own tables, and every request pays for each. */
    public static final int MEASUREMENTS_MAX = 8;

    private volatile List<Measurement> running = List.of();

    /** Whether anybody measures. This is all that a request pays while nobody does. */
    public boolean isMeasured() {
        return !running.isEmpty();
    }

    public int measurements() {
        return running.size();
    }

    public void count(Client client, Activity activity) {
        for (Measurement measurement : running) {
            measurement.add(client, activity);
        }
    }

    /** Begins a measurement, unless too many run. The caller must {@link #end} it. */
    public synchronized Optional<Measurement> begin(TopRequest request) {
        if (running.size() >= MEASUREMENTS_MAX) {
            return Optional.empty();
        }
        var begun = new Measurement(request.getPrefix(), request.getClient());
        running = Stream.concat(running.stream(), Stream.of(begun)).toList();
        return Optional.of(begun);
    }

    public synchronized void end(Measurement ended) {
        running = running.stream().filter(other -> !other.equals(ended)).toList();
    }
}
