package io.metastore.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.AddIndexRequest;
import io.metastore.api.admin.Index;
import io.metastore.api.admin.IndexStatus;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.engine.memory.MemoryEngine;
import java.util.List;
import java.util.Objects;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

final class TenantIndexesTest {

    private static List<IndexStatus> list(VirtualMember member, Tenant tenant) {
        return member.await(
                        tenant.indexService()
                                .list(
                                        ListIndexesRequest.getDefaultInstance(),
                                        VirtualMember.client(tenant)))
                .getIndexesList();
    }

    @Test
    void an_index_belongs_to_its_tenant_outlasts_a_restart_and_ends_with_it() {
        var engine = new MemoryEngine();
        var first = new VirtualMember(engine);
        Tenant acme = first.add("acme", limits -> {});
        Tenant other = first.add("other", limits -> {});
        var index =
                AddIndexRequest.newBuilder()
                        .setIndex(Index.newBuilder().setName("a").setField("f"));
        first.await(acme.indexService().add(index.build(), VirtualMember.client(acme)));
        first.await(VirtualMember.put(acme, "own", 1));
        first.await(VirtualMember.put(other, "foreign", 1));
        first.passMillis(TenantTicks.TICK_MILLIS);

        List<IndexStatus> before = list(first, acme);
        assertThat(before)
                .extracting(IndexStatus::getState, IndexStatus::getKeys)
                .containsExactly(Tuple.tuple(IndexStatus.State.READY, 1L));
        assertThat(list(first, other)).isEmpty();
        assertThat(list(first, first.node.tenant())).isEmpty();

        var second = new VirtualMember(engine);
        Tenant again = Objects.requireNonNull(second.node.tenants().present().named("acme"));
        second.passMillis(TenantTicks.TICK_MILLIS);
        assertThat(list(second, again)).isEqualTo(before);
        assertThat(again.indexes().memoryBytes()).isPositive();

        second.remove(again);
        assertThat(again.indexes().memoryBytes()).isZero();
    }
}
