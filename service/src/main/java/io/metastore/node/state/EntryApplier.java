package io.metastore.node.state;

import io.metastore.apply.Applier;
import io.metastore.apply.Entry;
import io.metastore.apply.EntryResult;
import io.metastore.apply.Outcome;
import io.metastore.command.Command;
import io.metastore.engine.WriteBatch;
import io.metastore.node.replication.Proposals;
import io.metastore.watch.WatchHub;
import java.util.function.BiConsumer;

/**
 * Applies a committed entry in one write batch, then tells the watchers and the clients that wait
 * for it. Apply thread.
 */
public final class EntryApplier {
    private final Stores stores;
    private final Applier applier;
    private final Proposals proposals;
    private final WatchHub watches;
    private final ApplyMeter meter;
    private final TenantTimes times;
    private BiConsumer<EntryResult.Tenants, TenantTimes> tenants = (parts, itsTimes) -> {};

    public EntryApplier(
            Stores stores,
            Applier applier,
            Proposals proposals,
            WatchHub watches,
            ApplyMeter meter) {
        this.stores = stores;
        this.applier = applier;
        this.proposals = proposals;
        this.watches = watches;
        this.meter = meter;
        times = new TenantTimes(meter::nanoTime);
    }

    /**
     * Returns this applier.
     *
     * @param listener learns what an entry has done to other tenants, before its clients do
     */
    public EntryApplier includingTenants(BiConsumer<EntryResult.Tenants, TenantTimes> listener) {
        tenants = listener;
        return this;
    }

    EntryResult apply(long index, long term, byte[] bytes) {
        long startNanos = meter.nanoTime();
        Entry entry = Entry.parse(bytes);
        boolean hasTenants = stores.tenants().register().isUsed();
        EntryResult result;
        try (WriteBatch batch = stores.engine().begin()) {
            batch.applied(index, term);
            BiConsumer<Command, Outcome> applied = meter.commands();
            if (hasTenants) {
                times.begin();
                applied = applied.andThen((command, outcome) -> times.applied(command));
            }
            result =
                    applier.apply(
                            entry,
                            index,
                            batch,
                            proposals.answers(entry.proposerId(), entry.sequence()),
                            applied);
            meter.commit(batch);
        }
        if (hasTenants) {
            times.committed();
        }
        meter.applied(entry, result);
        publish(stores, watches, result);
        if (hasTenants) {
            times.skip();
        }
        tenants.accept(result.tenants(), times);
        proposals.applied(entry.proposerId(), entry.sequence(), result.outcomes());
        meter.finished(startNanos);
        return result;
    }

    /** Shows the committed result for one tenant to its requests and watchers. */
    public static void publish(Stores stores, WatchHub watches, EntryResult result) {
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

    /** Delivers the responses of the entries applied since the last call. */
    void deliverResponses() {
        proposals.flush();
    }

    /** Watchers read the history again, because a snapshot has replaced the state. */
    void stateReplaced() {
        watches.reset(stores.keys().revision());
    }
}
