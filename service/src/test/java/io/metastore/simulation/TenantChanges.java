package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.command.TenantRecord;
import io.metastore.engine.TenantSizes;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.node.tenancy.TenantService;
import io.metastore.node.tenancy.TenantTrust;
import io.metastore.simulation.process.Lane;
import io.metastore.tenant.Register;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Amid the faults, an administrator adds three tenants, removes the second while its clients work,
 * and gives its name to a new one. It repeats each change until the log has it.
 */
final class TenantChanges implements Script {
    static final int NUMBERS = 4;

    private static final int REMOVED = 2;
    private static final List<String> NAMES = List.of("a", "b", "c", "b");
    private static final long PAUSE_NANOS_MAX = 100_000_000;

    private final Cluster cluster;
    private final Faults faults;
    private final Lane lane;
    private final long removalMillis;

    TenantChanges(Cluster cluster) {
        this.cluster = cluster;
        this.faults = new Faults(cluster);
        this.lane = cluster.scheduler().lane(cluster.world(), "administrator");
        this.removalMillis = lane.random().nextLong(6_000, 10_000);
    }

    static TenantService service(SimulatedMember member) {
        var trust = new TenantTrust(member.node(), Optional.empty(), Optional.empty(), List.of());
        return new TenantService(member.node(), trust);
    }

    @Override
    public void start() {
        faults.start();
        next();
    }

    @Override
    public void stop() {
        faults.stop();
    }

    private void next() {
        Register register = cluster.order().register();
        int added = register.history().getLastNumber();
        if (added == NUMBERS) {
            return;
        }
        TenantRecord doomed = register.numbered(REMOVED);
        if (added < NUMBERS - 1 || doomed == null) {
            send(adding(NAMES.get(added)));
        } else if (cluster.scheduler().nowMillis() >= removalMillis) {
            var request =
                    RemoveTenantRequest.newBuilder()
                            .setName(doomed.getName())
                            .setClusterId(cluster.id() ^ doomed.getIdSeed())
                            .build();
            send((tenants, caller) -> tenants.remove(request, caller));
        }
        lane.after(lane.upTo(PAUSE_NANOS_MAX), "change", this::next);
    }

    /**
     * A late copy of the first request for the name may add the last tenant, but no further one.
     */
    private static BiConsumer<TenantService, Caller> adding(String name) {
        var request = AddTenantRequest.newBuilder().setName(name).build();
        return (tenants, caller) -> tenants.add(request, caller);
    }

    private void send(BiConsumer<TenantService, Caller> change) {
        List<SimulatedMember> running = cluster.running();
        if (!running.isEmpty()) {
            SimulatedMember member = running.get(lane.random().nextInt(running.size()));
            TenantService tenants = service(member);
            Executor thread = member.thread("administrator");
            thread.execute(() -> change.accept(tenants, Caller.ofMember(thread)));
        }
    }

    @Override
    public void check() {
        List<Integer> left = List.of(1, 3, 4);
        for (SimulatedMember member : cluster.members()) {
            assertThat(member.node().tenants().added()).map(Tenant::number).isEqualTo(left);
            assertThat(TenantSizes.rows(member.engine(), REMOVED))
                    .as("rows of the removed tenant at %s", member.name())
                    .isZero();
        }
        assertThat(left)
                .as("leases expire")
                .noneMatch(tenant -> cluster.order().of(tenant).hasLeases());
    }
}
