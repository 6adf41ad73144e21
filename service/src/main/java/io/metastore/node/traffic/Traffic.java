package io.metastore.node.traffic;

import io.metastore.api.admin.TopRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The measurements that run on this member. Any thread. */
public final class Traffic {
    /** Each measurement has its own tables, and every request pays for each. */
    public static final int MEASUREMENTS_MAX = 8;

    private static final int TENANT_MEASUREMENTS_MAX = 2;

    private volatile List<Measurement> running = List.of();

    /** That of the tenant "default", whose measurements include all tenants; null there. */
    private final @Nullable Traffic cluster;

    private final Supplier<String> tenant;

    public Traffic() {
        this(null, () -> "");
    }

    /**
     * The traffic of another tenant. In that of the cluster, its users have its name and a slash in
     * front.
     */
    public Traffic(@Nullable Traffic cluster, Supplier<String> tenant) {
        this.cluster = cluster;
        this.tenant = tenant;
    }

    /** Whether anybody measures. This is all that a request pays while nobody does. */
    public boolean isMeasured() {
        return !running.isEmpty() || (cluster != null && cluster.isMeasured());
    }

    public int measurements() {
        return running.size();
    }

    /**
     * Adds to the traffic of a client.
     *
     * @param entered whether it is the administrator, who is one client in all tenants
     */
    public void count(Client client, Activity activity, boolean entered) {
        running.forEach(measurement -> measurement.add(client, activity, ""));
        if (cluster != null && cluster.isMeasured()) {
            String user = entered ? client.user() : tenant.get() + "/" + client.user();
            var named = new Client(user, client.host(), client.address(), client.api());
            cluster.running.forEach(measurement -> measurement.add(named, activity, tenant.get()));
        }
    }

    /** Begins a measurement, unless too many run. The caller must {@link #end} it. */
    public synchronized Optional<Measurement> begin(TopRequest request) {
        if (running.size() >= (cluster == null ? MEASUREMENTS_MAX : TENANT_MEASUREMENTS_MAX)) {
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
