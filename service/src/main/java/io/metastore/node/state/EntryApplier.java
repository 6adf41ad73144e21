package io.metastore.node.state;

import io.metastore.apply.Answers;
import io.metastore.apply.Applier;
import io.metastore.apply.Entry;
import io.metastore.apply.EntryResult;
import io.metastore.apply.Outcome;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.engine.WriteBatch;
import io.metastore.node.replication.Proposals;
import io.metastore.watch.WatchHub;
import java.util.function.BiConsumer;

/**
 * Applies a committed entry in one write batch, then tells its tenants and the clients that wait
 * for it. Apply thread.
 */
public final class EntryApplier {
    /** Learns what a committed entry has done to the tenants, before its clients do. */
    public interface Listener {
        void committed(long index, EntryResult result, TenantTimes times);
    }

    private final Engine engine;
    private final Applier applier;
    private final Proposals proposals;
    private final Listener listener;
    private final ApplyMeter meter;
    private final TenantTimes times;

    public EntryApplier(
            Engine engine,
            Applier applier,
            Proposals proposals,
            Listener listener,
            ApplyMeter meter) {
        this.engine = engine;
        this.applier = applier;
        this.proposals = proposals;
        this.listener = listener;
        this.meter = meter;
        times = new TenantTimes(meter::nanoTime);
    }

    EntryResult apply(long index, long term, byte[] bytes) {
        long startNanos = meter.nanoTime();
        Entry entry = Entry.parse(bytes);
        EntryResult result;
        try (WriteBatch batch = new ReportingBatch(engine.begin(), proposals.applyProgress())) {
            batch.applied(index, term);
            times.begin();
            BiConsumer<Command, Outcome> timed =
                    meter.commands().andThen((command, outcome) -> times.applied(command));
            Answers answers = proposals.answers(entry.proposerId(), entry.sequence());
            result = applier.apply(entry, index, batch, answers, timed);
            meter.commit(batch);
        }
        meter.applied(entry, result);
        times.committed();
        listener.committed(index, result, times);
        proposals.applied(entry.proposerId(), entry.sequence(), result.outcomes());
        meter.finished(startNanos);
        return result;
    }

    /** Shows the committed result for one tenant to its requests and watchers. */
    public static void publish(Stores stores, WatchHub watches, EntryResult.Part result) {
        stores.standby().publish();
        if (result.changesLeftOut() > 0) {
            watches.reset(stores.keys().revision());
        } else if (!result.changes().isEmpty()) {
            watches.publish(result.changes());
        }
        if (result.compacted()) {
            watches.compacted(stores.keys().compactRevision());
        }
    }

    /** A snapshot has taken the place of entries, whose clients may still wait. */
    void stateReplaced() {
        proposals.stateReplaced();
    }

    /** Delivers the responses of the entries applied since the last call. */
    void deliverResponses() {
        proposals.flush();
    }
}
