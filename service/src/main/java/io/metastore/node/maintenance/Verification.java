package io.metastore.node.maintenance;

import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.jdk.Background;
import io.metastore.log.LogLine;
import io.metastore.node.alarms.Alarms;
import io.metastore.node.replication.Leadership;
import io.metastore.node.runtime.Failures;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeEvents;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.verification.ClusterHashes;
import io.metastore.verification.CompactionCheck;
import io.metastore.verification.Inconsistency;
import io.metastore.verification.InconsistentDataException;
import io.metastore.verification.InitialCheck;
import io.metastore.verification.PeriodicCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when members compare their data: when this member starts, and periodically while it
 * leads. A member whose data differs from that of the majority gets the alarm CORRUPT. One
 * comparison runs at a time; one that cannot be finished is left to the next period.
 */
public final class Verification {
    /**
     * What is compared of one tenant.
     *
     * @param tenant tells its name; empty for "default"
     */
    public record Data(ClusterHashes hashes, Supplier<String> tenant) {}

    private final VerificationSettings settings;
    private final Leadership leadership;
    private final Alarms alarms;
    private final NodeEvents events;
    private final TaskScheduler timer;
    private final Supplier<List<Data>> tenants;

    /** Guarded by this object. */
    private final Map<Data, Checks> checks = new HashMap<>();

    private final AtomicBoolean running = new AtomicBoolean();

    public Verification(
            VerificationSettings settings,
            Supplier<List<Data>> tenants,
            Leadership leadership,
            Alarms alarms,
            NodeEnvironment environment) {
        this.settings = settings;
        this.leadership = leadership;
        this.alarms = alarms;
        this.events = environment.events();
        this.timer = environment.timer();
        this.tenants = tenants;
    }

    /** The comparisons of one tenant, which remember where the members last agreed. */
    private final class Checks {
        private final Supplier<String> tenant;
        private final InitialCheck initial;
        private final PeriodicCheck periodic;
        private final CompactionCheck ofCompactions;

        Checks(Data data) {
            ClusterHashes hashes = data.hashes();
            tenant = data.tenant();
            initial = new InitialCheck(hashes, found -> events.inconsistent(named(found)));
            periodic = new PeriodicCheck(hashes, this::found);
            ofCompactions = new CompactionCheck(hashes, this::found);
        }

        private String where() {
            return tenant.get().isEmpty() ? "" : " in tenant " + tenant.get();
        }

        private Inconsistency named(Inconsistency found) {
            return new Inconsistency(
                    found.what() + where(), found.guilty(), found.own(), found.peers());
        }

        /** Whichever tenant it is in, wrong data is a fault of the member. */
        private void found(Inconsistency inconsistency) {
            events.inconsistent(named(inconsistency));
            if (alarms.raised().stream()
                    .noneMatch(alarm -> alarm.getAlarm() == AlarmType.CORRUPT)) {
                events.happened(lastAgreement());
            }
            inconsistency.guilty().forEach(memberId -> alarms.raise(memberId, AlarmType.CORRUPT));
        }

        /** No repair takes back what a wrong member has told its clients. */
        private LogLine lastAgreement() {
            long revision = Math.max(periodic.agreedRevision(), ofCompactions.agreedRevision());
            String since =
                    revision == 0
                            ? "this member has not seen all members agree since it started"
                            : "all members last agreed at revision " + revision;
            return LogLine.warn(since + where() + "; clients may have read wrong data since then")
                    .fact("agreed-revision", revision);
        }
    }

    private synchronized List<Checks> ofPresentTenants() {
        List<Data> present = tenants.get();
        checks.keySet().retainAll(Set.copyOf(present));
        return present.stream().map(data -> checks.computeIfAbsent(data, Checks::new)).toList();
    }

    /** A tenant that cannot be compared, perhaps because it is gone, does not stop the others. */
    private CompletionStage<Void> ofAll(Function<Checks, CompletionStage<Void>> check) {
        List<Checks> present = ofPresentTenants();
        CompletionStage<Void> all = check.apply(present.get(0));
        for (Checks tenant : present.subList(1, present.size())) {
            Function<Object, CompletionStage<Void>> next =
                    before -> check.apply(tenant).exceptionally(Verification::unlessWrong);
            all = all.exceptionally(Verification::unlessWrong).thenComposeAsync(next, timer);
        }
        return all;
    }

    private static @Nullable Void unlessWrong(Throwable failure) {
        Background.reportError(failure);
        if (Failures.cause(failure) instanceof InconsistentDataException wrong) {
            throw wrong;
        }
        return null;
    }

    /**
     * Begins the periodic comparisons, which do nothing while another member leads. The first one
     * comes after a full period.
     */
    public void start() {
        if (settings.periodMillis() > 0) {
            every(settings.periodMillis(), () -> ofAll(tenant -> tenant.periodic.run()));
        }
        if (settings.ofCompactions()) {
            every(
                    settings.ofCompactionsPeriodMillis(),
                    () -> ofAll(tenant -> tenant.ofCompactions.run()));
        }
    }

    /**
     * Compares this member's data with that of the members that run, if the settings ask for it.
     *
     * @throws io.metastore.verification.InconsistentDataException when this member must not serve
     */
    public void checkInitially() {
        if (settings.initially()) {
            try {
                ofAll(tenant -> tenant.initial.run()).toCompletableFuture().join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof InconsistentDataException wrong ? wrong : e;
            }
        }
    }

    private void every(long millis, Supplier<CompletionStage<Void>> check) {
        timer.after(
                millis,
                () -> {
                    run(check);
                    every(millis, check);
                });
    }

    private void run(Supplier<CompletionStage<Void>> check) {
        if (leadership.isSelf() && running.compareAndSet(false, true)) {
            check.get()
                    .whenComplete((done, failure) -> running.set(false))
                    .whenComplete(Background::reportError);
        }
    }
}
