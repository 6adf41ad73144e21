package io.metastore.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.command.Command;
import io.metastore.command.LeaseExpiry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TenantTimesTest {
    /** Otherwise a tenant's writes would wait for the time that its leases take to end. */
    @Test
    void each_expired_lease_gets_the_free_time_of_a_write() {
        var times = new TenantTimes(() -> 0);
        var expiry = LeaseExpiry.newBuilder().addAllIds(List.of(1L, 2L, 3L));
        List<Integer> writes = new ArrayList<>();
        times.begin();
        times.applied(Command.newBuilder().setTenant(1).setLeaseExpiry(expiry).build());
        times.committed();

        times.charge(1, (nanos, commands) -> writes.add(commands));

        assertThat(writes).containsExactly(3);
    }
}
