package io.metastore.node.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.SnapshotFormats;
import io.metastore.engine.StateStorage;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.node.Tenant;
import io.metastore.node.VirtualMember;
import io.metastore.node.state.Stores;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UserLimitsTest {
    private static final long MEMORY_BYTES = 4 << 20;

    private final Engine engine = new MemoryEngine();
    private final VirtualMember member = new VirtualMember(engine);
    private long heapBytes = Long.MAX_VALUE;

    @Test
    void a_tenant_has_a_quarter_of_the_memory() {
        assertThat(hasRoom(withRoles("a", 2))).isTrue();
        assertThat(hasRoom(withRoles("b", 3))).isFalse();
    }

    @Test
    void a_tenant_that_came_with_more_takes_no_room_from_its_neighbours() {
        assertThat(hasRoom(withRoles("restored", 20))).isFalse();
        assertThat(hasRoom(withRoles("neighbour", 1))).isTrue();
    }

    @Test
    void all_tenants_together_have_no_more_than_the_whole() {
        List.of("a", "b", "c", "d").forEach(name -> withRoles(name, 4));

        assertThat(hasRoom(withRoles("e", 1))).isFalse();
    }

    @Test
    void users_get_no_room_that_leases_and_tenants_have_taken() {
        heapBytes = 0;

        assertThat(hasRoom(withRoles("a", 1))).isFalse();
    }

    /** Like an import, this passes no limit. */
    private Tenant withRoles(String name, int roles) {
        Tenant tenant = member.add(name, limits -> {});
        for (int role = 0; role < roles; role++) {
            member.await(member.node.proposals().submit(addRole(tenant, role), Runnable::run));
        }
        return tenant;
    }

    private boolean hasRoom(Tenant tenant) {
        var storage =
                new StateStorage(
                        engine,
                        SnapshotFileFormat.writer(engine),
                        true,
                        new SnapshotFormats(List.of()));
        Stores stores = Stores.of(storage).ofTenant(tenant.number(), () -> {});
        return new UserLimits(stores, member.node.tenants(), MEMORY_BYTES, 4)
                .fitsInMemory(
                        addRole(tenant, 99),
                        new ResidentMemory(heapBytes, true, member.node.tenants()::totals));
    }

    private static Command addRole(Tenant tenant, int role) {
        return Command.newBuilder()
                .setTenant(tenant.number())
                .setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName(role + "r".repeat(100_000)))
                .build();
    }
}
