package io.metastore.copy;

import io.metastore.api.TenantNames;
import io.metastore.api.tenant.TenantInfo;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Does for each tenant of a cluster what an agent does for "default", and keeps up as tenants come
 * and go. The agent is ready only while all are. Any thread.
 */
public final class EachTenant implements Health, AutoCloseable {
    private static final long LIST_MILLIS = 5000;
    private static final long SOON_MILLIS = 500;

    /** A tenant that was added so long ago must not go unnoticed. */
    private static final long UNLISTED_MILLIS_MAX = 60_000;

    /** By default, a member sends two at once for all tenants. A refusal doubles a feed's pause. */
    private static final int SNAPSHOTS_MAX = 1;

    /** The work for one tenant. */
    public interface Job {
        Health status();

        /** Where it takes its snapshots. */
        Site source();

        /**
         * Runs on a thread of its own. If it returns, the work is done for good; if it fails, it
         * begins again.
         */
        void run() throws IOException;

        /** The tenant has this description now. */
        default void seen(TenantInfo tenant) {}

        /** Asks it to finish what it has. Returns false if it can only be cancelled. */
        default boolean drain() {
            return false;
        }
    }

    /** Learns which tenants there are, whenever that changes. If it fails, it is told again. */
    @FunctionalInterface
    public interface Listener {
        void tenantsAre(Set<String> names) throws IOException;
    }

    private record Running(Job job, CompletableFuture<?> thread) {}

    private final Site cluster;
    private final Host host;
    private final Health own;
    private final AgentLog log;
    private final String metricPrefix;
    private final Semaphore snapshots = new Semaphore(SNAPSHOTS_MAX, true);
    private final Map<String, Running> jobs = new ConcurrentSkipListMap<>();
    private volatile @Nullable CompletableFuture<?> thread;
    private volatile long listedMillis;
    private volatile boolean listed;
    private Listener listener = names -> {};
    private @Nullable Set<String> told;

    /**
     * @param own the status of the work for "default"
     */
    public EachTenant(Site cluster, Health own, AgentLog log, String metricPrefix) {
        this.cluster = cluster.another();
        this.host = cluster.host();
        this.own = own;
        this.log = log;
        this.metricPrefix = metricPrefix;
    }

    /** Call it before {@link #start} or {@link #warn}. */
    public void tell(Listener listener) {
        this.listener = listener;
    }

    /**
     * Starts a job for each tenant.
     *
     * @param brief whether the jobs need no certificates
     */
    public void start(boolean brief, Function<TenantInfo, Job> creation) {
        watch(brief, tenants -> follow(tenants, creation));
    }

    /** Starts no job, and says so once there are tenants. */
    public void warn(String consequence) {
        var warned = new AtomicBoolean();
        listed = true;
        watch(
                true,
                tenants -> {
                    if (!tenants.isEmpty() && !warned.getAndSet(true)) {
                        log.log(
                                "warning: the cluster has tenants besides default, and %s: %s"
                                        .formatted(consequence, TenantNames.some(names(tenants))));
                    }
                });
    }

    private void watch(boolean brief, Consumer<List<TenantInfo>> receiver) {
        thread =
                host.start(
                        "tenants",
                        () -> {
                            try (cluster) {
                                while (true) {
                                    list(brief, receiver);
                                    host.sleep(listed ? LIST_MILLIS : SOON_MILLIS);
                                }
                            }
                        });
    }

    private void list(boolean brief, Consumer<List<TenantInfo>> receiver) {
        try {
            List<TenantInfo> tenants = cluster.tenants(brief);
            receiver.accept(tenants);
            Set<String> names = names(tenants);
            if (!names.equals(told)) {
                listener.tenantsAre(names);
                told = names;
            }
            listedMillis = host.steadyMillis();
            listed = true;
        } catch (CancellationException stopped) {
            throw stopped;
        } catch (IOException | RuntimeException e) {
            // Otherwise, the work for "default" logs all that matters.
            if (own.isReady() && (told == null || !told.isEmpty() || !jobs.isEmpty())) {
                log.failed("keep track of the tenants", e);
            }
        }
    }

    private static Set<String> names(List<TenantInfo> tenants) {
        return tenants.stream()
                .map(TenantInfo::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void follow(List<TenantInfo> tenants, Function<TenantInfo, Job> creation) {
        Set<String> gone = new HashSet<>(jobs.keySet());
        for (TenantInfo tenant : tenants) {
            String name = tenant.getName();
            gone.remove(name);
            Running running = jobs.get(name);
            if (running == null || running.thread().isCompletedExceptionally()) {
                Job job = creation.apply(tenant);
                job.source().takeTurns(snapshots);
                jobs.put(name, new Running(job, host.start("tenant", () -> run(name, job))));
            } else if (!running.thread().isDone()) {
                running.job().seen(tenant);
            }
        }
        for (String name : gone) {
            Objects.requireNonNull(jobs.remove(name)).thread().cancel(true);
            log.log(
                    "the tenant %s has been removed or has moved; what was copied of it stays"
                            .formatted(name));
        }
    }

    private boolean run(String name, Job job) throws IOException {
        try {
            job.run();
            return true;
        } catch (IOException | RuntimeException e) {
            log.failed("go on with the tenant " + name, e);
            throw e;
        }
    }

    /** Returns when the work for each tenant is done for good. */
    public void awaitAll() {
        if (!jobs.values().stream().allMatch(EachTenant::isDone)) {
            log.log("going on for the other tenants");
        }
        while (!jobs.values().stream().allMatch(EachTenant::isDone)) {
            host.sleep(SOON_MILLIS);
        }
    }

    private static boolean isDone(Running running) {
        return running.thread().isDone() && !running.thread().isCompletedExceptionally();
    }

    private List<String> behind() {
        return jobs.entrySet().stream()
                .filter(
                        one ->
                                one.getValue().thread().isDone()
                                        ? !isDone(one.getValue())
                                        : !one.getValue().job().status().isReady())
                .map(Map.Entry::getKey)
                .toList();
    }

    private String obstacle() {
        List<String> behind = behind();
        if (!behind.isEmpty()) {
            return "behind: %d of %d tenants are not ready: %s\n"
                    .formatted(behind.size(), jobs.size(), TenantNames.some(behind));
        }
        boolean unknown =
                thread != null
                        && (!listed
                                || (!jobs.isEmpty()
                                        && host.steadyMillis() - listedMillis
                                                > UNLISTED_MILLIS_MAX));
        return unknown ? "behind: the tenants cannot be listed\n" : "";
    }

    @Override
    public boolean isReady() {
        return own.isReady() && obstacle().isEmpty();
    }

    @Override
    public String readiness() {
        String obstacle = obstacle();
        return own.isReady() && !obstacle.isEmpty() ? obstacle : own.readiness();
    }

    @Override
    public String metrics() {
        return own.metrics(isReady())
                + Health.metric(
                        metricPrefix + "tenants",
                        jobs.size(),
                        "Tenants besides default that it copies.")
                + Health.metric(
                        metricPrefix + "tenants_behind",
                        behind().size(),
                        "Those of them that are not ready.");
    }

    /** Lets the jobs finish what they have, without waiting for that. */
    public void drain() {
        Optional.ofNullable(thread).ifPresent(listing -> listing.cancel(true));
        jobs.values().stream()
                .filter(running -> !running.job().drain())
                .forEach(running -> running.thread().cancel(true));
    }

    /** Waits for the jobs that drain. */
    public void awaitDrained(long millisMax) {
        var unused =
                host.await(
                        CompletableFuture.allOf(
                                jobs.values().stream()
                                        .map(Running::thread)
                                        .toArray(CompletableFuture[]::new)),
                        millisMax);
    }

    @Override
    public void close() {
        drain();
        jobs.values().forEach(running -> running.thread().cancel(true));
    }
}
