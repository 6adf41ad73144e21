package io.metastore.apply;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.admin.StandbyState;
import io.metastore.command.Command;
import io.metastore.command.TenantOutcome;
import io.metastore.datadir.CheckReport.Part;
import io.metastore.engine.TenantBatch;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.AnswerRoom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one entry that belong to tenants besides "default", or change the register. All
 * write to the one batch of the entry. Apply thread.
 */
final class TenantParts {
    private record Open(TenantBatch batch, Applier.Part part) {}

    private final Applier cluster;
    private final Entry entry;
    private final WriteBatch batch;
    private final IntFunction<@Nullable Applier> appliers;
    private final Map<Integer, Open> open = new LinkedHashMap<>();
    private final List<EntryResult.Part> ended = new ArrayList<>();
    private boolean registerChanged;

    TenantParts(
            Applier cluster,
            Entry entry,
            WriteBatch batch,
            IntFunction<@Nullable Applier> appliers) {
        this.cluster = cluster;
        this.entry = entry;
        this.batch = batch;
        this.appliers = appliers;
    }

    Outcome carryOut(Command command, @Nullable AnswerRoom room) {
        if (command.getTenant() != 0) {
            Applier.Part part = partOf(command.getTenant());
            return part == null
                    ? new Outcome.Refused(EtcdError.TENANT_GONE)
                    : part.carryOut(command, room);
        }
        try {
            CommandPermissions.check(cluster.stores().auth().state(), command, batch);
        } catch (EtcdException e) {
            return new Outcome.Refused(e.error());
        }
        TenantOutcome outcome =
                new TenantApplier(cluster.stores(), batch, this).apply(command.getTenantChange());
        registerChanged |= outcome.hasTenant();
        return new Outcome.Answered(outcome);
    }

    /** Unlike {@link #partOf}, it writes nothing. */
    StandbyState modeOf(int number) {
        Applier applier = appliers.apply(number);
        return applier == null
                ? StandbyState.getDefaultInstance()
                : applier.stores().standby().applied();
    }

    /** Null if the tenant has been removed, or was only added by this entry. */
    Applier.@Nullable Part partOf(int number) {
        Open known = open.get(number);
        if (known == null) {
            Applier applier = appliers.apply(number);
            if (applier == null || cluster.stores().tenants().register().numbered(number) == null) {
                return null;
            }
            var rows = new TenantBatch(batch, number);
            known = new Open(rows, applier.new Part(entry, rows, batch));
            open.put(number, known);
        }
        return known.part();
    }

    /** Finishes what the entry has written to a tenant so far. That must precede its removal. */
    void end(int number) {
        Open known = open.remove(number);
        if (known != null) {
            ended.add(
                    new EntryResult.Part(
                            number, known.part().end(List.of(), EntryResult.Tenants.NONE)));
            known.batch().end();
        }
    }

    EntryResult.Tenants end() {
        if (open.isEmpty() && !registerChanged) {
            return EntryResult.Tenants.NONE;
        }
        List.copyOf(open.keySet()).forEach(this::end);
        return new EntryResult.Tenants(ended, registerChanged);
    }
}
