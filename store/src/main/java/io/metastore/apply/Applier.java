package io.metastore.apply;

import io.metastore.command.Command;
import io.metastore.engine.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands of an entry in one write batch, each with the {@link CommandApplier} of its
 * tenant. This is deterministic: the same entries in the same order lead to the same state on every
 * member. Confined to the apply thread.
 */
public final class Applier {
    private final StateStores cluster;
    private final IntFunction<@Nullable CommandApplier> tenants;

    /**
     * @param tenants has the appliers of all tenants that existed after the entry before, by number
     */
    public Applier(StateStores cluster, IntFunction<@Nullable CommandApplier> tenants) {
        this.cluster = cluster;
        this.tenants = tenants;
    }

    /**
     * Applies an entry to the batch. The caller commits the batch.
     *
     * @param answers the commands whose clients wait for a response. This does not affect the state
     * @param applied called after each command
     */
    public EntryResult apply(
            Entry entry,
            long index,
            WriteBatch batch,
            Answers answers,
            BiConsumer<Command, Outcome> applied) {
        if (!ProposerTable.admit(batch, entry.proposerId(), entry.sequence(), index)) {
            return EntryResult.RETRY;
        }
        cluster.tenants().moveClock(batch, entry.leaseClockMillis());
        var parts = new EntryParts(cluster, entry, batch, tenants);
        List<Outcome> outcomes = new ArrayList<>(entry.commands().size());
        for (Command command : entry.commands()) {
            Outcome outcome = parts.carryOut(command, answers.roomFor(outcomes.size()));
            outcomes.add(outcome);
            applied.accept(command, outcome);
        }
        return parts.end(outcomes);
    }
}
