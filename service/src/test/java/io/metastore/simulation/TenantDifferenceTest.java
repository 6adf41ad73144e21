package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.WriteBatch;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.simulation.process.Scheduler;
import io.metastore.simulation.raft.Bugs;
import io.metastore.verification.Inconsistency;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Members compare the data of each tenant. */
class TenantDifferenceTest {
    private static final byte[] FIRST = {};

    private final Scheduler scheduler = new Scheduler(1);
    private final Cluster cluster = new Cluster(scheduler, 3, new SplittableRandom(1), Bugs.none());

    @Test
    void a_wrong_value_in_one_tenant_raises_the_alarm_for_its_member() {
        cluster.members().forEach(SimulatedMember::start);
        scheduler.runFor(5_000);
        SimulatedMember leader =
                cluster.members().stream().filter(SimulatedMember::leads).findFirst().orElseThrow();
        SimulatedMember damaged =
                cluster.members().stream()
                        .filter(member -> !member.leads())
                        .findFirst()
                        .orElseThrow();
        Caller caller = Caller.ofMember(leader.thread("client"));
        for (String name : List.of("a", "b", "c")) {
            await(
                    TenantChanges.service(leader)
                            .add(AddTenantRequest.newBuilder().setName(name).build(), caller));
            await(put(leader.node().tenants().present().named(name), caller));
        }
        scheduler.runFor(5_000);
        List<Inconsistency> findings = cluster.expectDifferences();

        damage(new TenantEngine(damaged.engine(), 2, () -> {}));
        scheduler.runFor(5_000);

        assertThat(findings)
                .isNotEmpty()
                .allSatisfy(
                        found -> {
                            assertThat(found.what()).endsWith(" in tenant b");
                            assertThat(found.guilty()).containsExactly(damaged.id());
                        });
        assertThat(leader.node().tenant().alarms().raised())
                .containsExactly(
                        AlarmMember.newBuilder()
                                .setMemberID(damaged.id())
                                .setAlarm(AlarmType.CORRUPT)
                                .build());
    }

    private static CompletionStage<?> put(Tenant tenant, Caller caller) {
        var request =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setValue(ByteString.copyFromUtf8("v"));
        return tenant.kv().put(request.build(), caller);
    }

    private void await(CompletionStage<?> response) {
        scheduler.runFor(200);
        assertThat(response.toCompletableFuture().getNow(null)).isNotNull();
    }

    private static void damage(Engine tenant) {
        try (WriteBatch batch = tenant.begin();
                Cursor rows = tenant.scan(Keyspace.HISTORY, FIRST, null, Direction.FORWARD)) {
            assertThat(rows.next()).isTrue();
            byte[] record = rows.value().clone();
            record[record.length - 1]++;
            batch.put(Keyspace.HISTORY, rows.key(), record);
            batch.commit();
        }
    }
}
