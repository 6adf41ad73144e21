package io.metastore.apply;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.admin.StandbyState;
import io.metastore.command.Command;
import io.metastore.command.TenantOutcome;
import io.metastore.engine.TenantRows;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.AnswerRoom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Divides one entry among the tenants that it concerns. All write to its one batch. Apply thread.
 */
final class EntryParts {
    private final StateStores cluster;
    private final Entry entry;
    private final WriteBatch batch;
    private final IntFunction<@Nullable CommandApplier> appliers;
    private final Map<Integer, CommandApplier.Part> open = new LinkedHashMap<>();
    private final List<EntryResult.Part> ended = new ArrayList<>();
    private boolean membersChanged;
    private boolean registerChanged;

    EntryParts(
            StateStores cluster,
            Entry entry,
            WriteBatch batch,
            IntFunction<@Nullable CommandApplier> appliers) {
        this.cluster = cluster;
        this.entry = entry;
        this.batch = batch;
        this.appliers = appliers;
        // Every entry moves the lease clock of "default". Members of all releases must write the
        // same rows.
        Objects.requireNonNull(partOf(TenantRows.DEFAULT));
    }

    Outcome carryOut(Command command, @Nullable AnswerRoom room) {
        if (command.hasTenantChange() && command.getTenant() == TenantRows.DEFAULT) {
            return changeRegister(command);
        }
        CommandApplier.Part part = partOf(command.getTenant());
        return part == null
                ? new Outcome.Refused(EtcdError.TENANT_GONE)
                : part.carryOut(command, room);
    }

    private Outcome changeRegister(Command command) {
        try {
            CommandPermissions.check(cluster.auth().state(), command, batch);
        } catch (EtcdException e) {
            return new Outcome.Refused(e.error());
        }
        TenantOutcome outcome =
                new TenantApplier(cluster, batch, this)
                        .apply(command.getTenantChange(), command.getRaisedRevision());
        registerChanged |= outcome.hasTenant();
        return new Outcome.Answered(outcome);
    }

    /** Unlike {@link #partOf}, it writes nothing. */
    StandbyState modeOf(int number) {
        CommandApplier applier = appliers.apply(number);
        return applier == null
                ? StandbyState.getDefaultInstance()
                : applier.stores().standby().applied();
    }

    /** Null if the tenant has been removed, or was only added by this entry. */
    CommandApplier.@Nullable Part partOf(int number) {
        CommandApplier.Part part = open.get(number);
        if (part == null) {
            CommandApplier applier = appliers.apply(number);
            if (applier == null || !cluster.tenants().exists(number)) {
                return null;
            }
            part = applier.new Part(entry, batch);
            open.put(number, part);
        }
        return part;
    }

    /** Finishes what the entry has written to a tenant so far. That must precede its removal. */
    void end(int number) {
        CommandApplier.Part part = open.remove(number);
        if (part != null) {
            finish(part);
        }
    }

    EntryResult end(List<Outcome> outcomes) {
        open.values().forEach(this::finish);
        return new EntryResult(outcomes, ended, membersChanged, registerChanged);
    }

    private void finish(CommandApplier.Part part) {
        ended.add(part.end());
        membersChanged |= part.context.haveMembersChanged();
    }
}
