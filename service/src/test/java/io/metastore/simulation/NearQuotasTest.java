package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.Seeds;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.BeginTenantRestoreRequest;
import io.metastore.engine.delta.SimilarValues;
import io.metastore.feed.ImportStep;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.node.tenancy.TenantService;
import io.metastore.simulation.process.Scheduler;
import io.metastore.simulation.raft.Bugs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * NOSPACE is raised only when a store is full now. Amid all faults, one tenant fills its quota and
 * compacts, again and again. Another is a standby that gets each compaction late. The cluster has
 * just the room for these two, and also holds the copy of a killed restore.
 */
class NearQuotasTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    /** Room for twelve versions of the key, and some leases. */
    private static final long QUOTA_BYTES = 130_000;

    private static final int PRIMARY = 1;
    private static final int STANDBY = 2;
    private static final int COPY = 3;

    @Test
    @Tag("seeded")
    void no_alarm_comes_until_a_tenant_stops_compacting(TestInfo test) {
        List<Long> revisions = Seeds.of(test, 6).few(1).map(seed -> new Life(seed, 0).run());

        assertThat(revisions).as("written versions").allMatch(revision -> revision > 30);
    }

    @Test
    @Tag("seeded")
    void the_same_holds_for_versions_that_fit_only_as_deltas(TestInfo test) {
        List<Long> revisions = Seeds.of(test, 3).few(1).map(seed -> new Life(seed, 5_000).run());

        assertThat(revisions).as("written versions").allMatch(revision -> revision > 30);
    }

    private static final class Life {
        private final int sharedBytes;
        private final Scheduler scheduler;
        private final SplittableRandom random;
        private final Cluster cluster;

        /** All values begin with the same {@code sharedBytes}. */
        Life(long seed, int sharedBytes) {
            this.sharedBytes = sharedBytes;
            scheduler = new Scheduler(seed);
            random = new SplittableRandom(seed);
            cluster = new Cluster(scheduler, 3, random.split(), Bugs.none());
            cluster.setQuotaBytes(2 * QUOTA_BYTES);
        }

        /** Returns the lower revision of the two tenants. */
        long run() {
            cluster.members().forEach(SimulatedMember::start);
            scheduler.runFor(5_000);
            addTenants();
            var faults = new Faults(cluster);
            faults.start();
            work(12_000);
            faults.stop();
            work(6_000);
            scheduler.runFor(8_000);
            cluster.checkStates();
            SimulatedMember member = cluster.members().get(0);
            assertThat(member.tenant(COPY)).as("the copy has given way").isNull();
            long revision =
                    Math.min(member.tenant(PRIMARY).revision(), member.tenant(STANDBY).revision());

            repeat(14, PRIMARY, this::put);
            assertThat(member.tenant(PRIMARY).alarms().raised()).isNotEmpty();
            assertThat(member.tenant(0).alarms().raised()).isEmpty();
            return revision;
        }

        private void addTenants() {
            SimulatedMember member = cluster.members().get(0);
            Caller administrator = Caller.ofMember(member.thread("administrator"));
            TenantService tenants = TenantChanges.service(member);
            for (String name : List.of("primary", "standby")) {
                var request = AddTenantRequest.newBuilder().setName(name);
                request.getSettingsBuilder().getLimitsBuilder().setQuotaBytes(QUOTA_BYTES);
                tenants.add(request.build(), administrator);
                scheduler.runFor(200);
            }
            tenants.beginRestore(
                    BeginTenantRestoreRequest.newBuilder().setName("primary").build(),
                    administrator);
            scheduler.runFor(200);
            repeat(11, COPY, this::put);
            assertThat(member.tenant(COPY).sizeBytes()).isGreaterThan(100_000);
            var follow =
                    ChangeModeRequest.newBuilder()
                            .setAction(ChangeModeRequest.Action.FOLLOW)
                            .setPrimary("elsewhere")
                            .setPrimaryClusterId(1)
                            .build();
            repeat(1, STANDBY, (tenant, caller) -> tenant.standby().changeMode(follow, caller));
        }

        private void repeat(int times, int tenant, BiConsumer<Tenant, Caller> request) {
            for (int time = 0; time < times; time++) {
                send(tenant, request);
                scheduler.runFor(200);
            }
        }

        private void work(long millis) {
            for (long passed = 0; passed < millis; passed += 20) {
                send(PRIMARY, this::updateOrCompact);
                send(STANDBY, this::importNext);
                if (passed % 200 == 0) {
                    send(
                            PRIMARY,
                            (tenant, caller) ->
                                    tenant.leases()
                                            .grant(
                                                    LeaseGrantRequest.newBuilder()
                                                            .setTTL(1)
                                                            .build(),
                                                    caller));
                }
                scheduler.runFor(20);
            }
            cluster.checkStates();
        }

        /** To any member, also one that is far behind. */
        private void send(int number, BiConsumer<Tenant, Caller> request) {
            List<SimulatedMember> serving = cluster.serving(number);
            if (!serving.isEmpty()) {
                SimulatedMember member = serving.get(random.nextInt(serving.size()));
                Tenant tenant = member.tenant(number);
                Executor thread = member.thread("client");
                thread.execute(() -> request.accept(tenant, Caller.ofMember(thread)));
            }
        }

        private void put(Tenant tenant, Caller caller) {
            tenant.kv()
                    .put(
                            PutRequest.newBuilder().setKey(KEY).setValue(value(tenant)).build(),
                            caller);
        }

        /** Keeps at most ten versions. An update that rests on an old state fails its compare. */
        private void updateOrCompact(Tenant tenant, Caller caller) {
            long revision = tenant.revision();
            if (revision - tenant.compactRevision() >= 9) {
                tenant.compactions()
                        .compact(
                                CompactionRequest.newBuilder().setRevision(revision).build(),
                                caller);
                return;
            }
            var txn = TxnRequest.newBuilder();
            txn.addCompareBuilder().setKey(KEY).setVersion(revision - 1);
            txn.addSuccessBuilder().getRequestPutBuilder().setKey(KEY).setValue(value(tenant));
            tenant.kv().txn(txn.build(), caller);
        }

        /** Its primary does the same, but the compaction arrives six versions late. */
        private void importNext(Tenant tenant, Caller caller) {
            StandbyState state = tenant.standby().status().now().getState();
            long revision = tenant.revision();
            var step = ImportStep.newBuilder();
            if (state.getMode() != StandbyState.Mode.STANDBY) {
                step.getEndBuilder().setRevision(1);
            } else if (revision - tenant.compactRevision() >= 15) {
                step.getChangesBuilder().setRevision(revision).setCompactRevision(revision - 6);
            } else {
                step.getChangesBuilder()
                        .setRevision(revision + 1)
                        .addEventsBuilder()
                        .getKvBuilder()
                        .setKey(KEY)
                        .setValue(value(tenant))
                        .setCreateRevision(2)
                        .setModRevision(revision + 1)
                        .setVersion(revision);
            }
            var data = ByteString.newOutput();
            try {
                step.build().writeDelimitedTo(data);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            tenant.standby()
                    .importChanges(
                            ImportRequest.newBuilder()
                                    .setEpoch(state.getEpoch())
                                    .setSequence(state.getSequence() + 1)
                                    .setData(data.toByteString())
                                    .build(),
                            caller);
        }

        /**
         * Its random end counts in full. That differs in each version, because the commit order
         * takes a value that comes twice for a repeated write.
         */
        private ByteString value(Tenant tenant) {
            byte[] shared = SimilarValues.noise(new Random(0), sharedBytes);
            byte[] own = SimilarValues.noise(new Random(tenant.revision()), 10_000);
            return ByteString.copyFrom(shared).concat(ByteString.copyFrom(own));
        }
    }
}
