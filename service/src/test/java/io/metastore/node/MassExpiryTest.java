package io.metastore.node;

import static io.metastore.node.VirtualMember.grant;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.engine.memory.MemoryEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Many leases that expire at the same time. */
final class MassExpiryTest {
    private static final int LEASES = 3_000;
    private static final int TTL_SECONDS = 60;

    private final VirtualMember member = new VirtualMember(new MemoryEngine());
    private final Tenant first = member.node.tenant();

    @Test
    void all_end_at_the_first_tick_if_applying_them_takes_no_time() {
        grantAll(first);

        member.passMillis(TTL_SECONDS * 1000 + TenantTicks.TICK_MILLIS + 1);

        assertThat(first.leaseCount()).isZero();
    }

    @Test
    void tenants_share_each_round_and_a_write_waits_for_only_one() {
        Tenant second = member.add("second", limits -> limits.setWritesPerSecond(LEASES));
        Tenant small = member.add("small", limits -> {});
        grantAll(first);
        grantAll(second);
        member.await(grant(small, 1, TTL_SECONDS));
        member.passMillis(TTL_SECONDS * 1000 + TenantTicks.TICK_MILLIS - 1 - member.nowMillis());
        // The timer proposes the first round, but nothing is applied yet.
        member.timer.passMillis(1);
        List<Long> left = new ArrayList<>();

        member.await(
                VirtualMember.put(small, "k", 1)
                        .thenRun(
                                () ->
                                        List.of(first, second, small)
                                                .forEach(
                                                        one -> left.add((long) one.leaseCount()))));

        assertThat(left).containsExactly(LEASES - 166L, LEASES - 166L, 0L);
        assertThat(first.leaseCount() + second.leaseCount()).isZero();
    }

    private void grantAll(Tenant tenant) {
        IntStream.rangeClosed(1, LEASES)
                .forEach(id -> member.await(grant(tenant, id, TTL_SECONDS)));
    }
}
