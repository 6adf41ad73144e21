package io.metastore.apply;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.command.Command;
import io.metastore.command.TenantChange;
import io.metastore.command.TenantOutcome;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.TenantRows;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.tenant.Register;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The appliers of "default" and of the other tenants over one engine, as a member has them. */
final class TenantFixture {
    final Engine engine;
    final StateStores cluster;

    private final Applier applier;
    private final Map<Integer, CommandApplier> tenants = new HashMap<>();
    long clockMillis;

    TenantFixture(Engine engine) {
        this.engine = engine;
        cluster = StateStores.of(engine);
        tenants.put(TenantRows.DEFAULT, applier(cluster));
        applier = new Applier(cluster, tenants::get);
        follow();
    }

    private static CommandApplier applier(StateStores stores) {
        return new CommandApplier(
                stores,
                revision -> ResponseHeader.newBuilder().setRevision(revision).build(),
                () -> false);
    }

    private void follow() {
        for (TenantRecord tenant : register().all()) {
            tenants.computeIfAbsent(
                    tenant.getNumber(), number -> applier(cluster.ofTenant(rows(number))));
        }
    }

    Register register() {
        return cluster.tenants().register();
    }

    TenantEngine rows(int tenant) {
        return new TenantEngine(engine, tenant, () -> {});
    }

    StateStores stores(int tenant) {
        return tenants.get(tenant).stores();
    }

    @CanIgnoreReturnValue
    EntryResult apply(Command... commands) {
        long index = engine.appliedIndex() + 1;
        EntryResult result;
        try (WriteBatch batch = engine.begin()) {
            batch.applied(index, 1);
            result =
                    applier.apply(
                            new Entry(1, index, clockMillis, List.of(commands), 0),
                            index,
                            batch,
                            command -> AnswerRoom.UNBOUNDED,
                            (command, outcome) -> {});
            batch.commit();
        }
        follow();
        return result;
    }

    Outcome outcome(Command command) {
        return apply(command).outcomes().get(0);
    }

    TenantOutcome change(Command change) {
        return (TenantOutcome) ((Outcome.Answered) outcome(change)).response();
    }

    static Command in(int tenant, Command command) {
        return command.toBuilder().setTenant(tenant).build();
    }

    static Command command(TenantChange.Action action, String name) {
        return command(action, name, change -> {});
    }

    static Command command(
            TenantChange.Action action, String name, Consumer<TenantChange.Builder> details) {
        var change = TenantChange.newBuilder().setAction(action).setTenantsMax(100);
        change.getValuesBuilder().setName(name);
        details.accept(change);
        return Command.newBuilder().setTenantChange(change).build();
    }
}
