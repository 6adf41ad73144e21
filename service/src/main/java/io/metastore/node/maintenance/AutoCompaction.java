package io.metastore.node.maintenance;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.command.Command;
import io.metastore.jdk.Background;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.Failures;
import io.metastore.node.runtime.TaskScheduler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Proposes the compactions that the schedule asks for, while this member leads. Timer. */
final class AutoCompaction {
    private static final Logger LOG = Logger.getLogger(AutoCompaction.class);

    private final LongSupplier revision;
    private final BooleanSupplier inCharge;
    private final Proposer proposals;
    private final TaskScheduler timer;
    private final Supplier<String> tenant;

    private final AtomicBoolean started = new AtomicBoolean();
    private AutoCompactionSettings settings;
    private CompactionSchedule schedule;

    /** Whether a proposed compaction has no outcome yet. */
    private boolean underWay;

    /**
     * @param tenant tells the name for the log; empty for "default"
     */
    AutoCompaction(
            AutoCompactionSettings settings,
            LongSupplier revision,
            BooleanSupplier inCharge,
            Proposer proposals,
            TaskScheduler timer,
            Supplier<String> tenant) {
        this.tenant = tenant;
        this.revision = revision;
        this.inCharge = inCharge;
        this.proposals = proposals;
        this.timer = timer;
        this.settings = settings;
        this.schedule = CompactionSchedule.of(settings, nowMillis(), revision.getAsLong());
    }

    /** Does nothing if a change of the settings has started it already. Any thread. */
    void start() {
        if (!started.getAndSet(true)) {
            scheduleTick();
        }
    }

    private void scheduleTick() {
        if (settings.isOn()) {
            CompactionSchedule ticking = schedule;
            timer.after(ticking.tickMillis(), () -> tick(ticking));
        }
    }

    /** Other settings begin anew, as after a start of the member. Any thread. */
    void change(AutoCompactionSettings wanted) {
        timer.execute(
                () -> {
                    if (!wanted.equals(settings)) {
                        settings = wanted;
                        schedule = CompactionSchedule.of(wanted, nowMillis(), revision.getAsLong());
                        started.set(true);
                        scheduleTick();
                    }
                });
    }

    private void tick(CompactionSchedule ticking) {
        if (!ticking.equals(schedule)) {
            return;
        }
        boolean leads = inCharge.getAsBoolean() && !underWay;
        schedule.tick(nowMillis(), revision.getAsLong(), leads).ifPresent(this::compact);
        scheduleTick();
    }

    private void compact(long target) {
        underWay = true;
        LOG.debugf("starting auto compaction revision=%d", target);
        CompactionRequest request = CompactionRequest.newBuilder().setRevision(target).build();
        proposals
                .submitOwn(Command.newBuilder().setCompaction(request), timer)
                .whenComplete((done, failure) -> ended(target, failure))
                .whenComplete(Background::reportError);
    }

    private void ended(long target, @Nullable Throwable failure) {
        underWay = false;
        if (failure == null || isCompactedAlready(failure)) {
            schedule.compacted(nowMillis(), target);
            // Nothing was written since the last one otherwise, and a quiet cluster writes no
            // lines. Nor do a thousand tenants.
            if (failure == null && tenant.get().isEmpty()) {
                LOG.infof("compacted the history before revision %d, as configured", target);
            }
        } else {
            LOG.warnf(
                    "the automatic compaction%s to revision %d failed and will be retried: %s",
                    tenant.get().isEmpty() ? "" : " of tenant " + tenant.get(),
                    target,
                    failure.getMessage());
        }
    }

    private static boolean isCompactedAlready(Throwable failure) {
        return Failures.is(failure, EtcdError.COMPACTED);
    }

    private long nowMillis() {
        return timer.nanoTime() / 1_000_000;
    }
}
