package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.lease.LeaseRows;
import io.metastore.mvcc.Change;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.access.Caller;
import io.metastore.simulation.process.Lane;
import io.metastore.simulation.raft.KeyHistory;
import io.metastore.standby.StandbyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * A second cluster with faults of its own, and followers that die and overlap. At any time, each of
 * its members that serves data must have the history that the primary had at the same revision.
 */
final class StandbySite implements Script {
    private static final long CHECK_NANOS = 200_000_000;

    private final Cluster primary;
    private final Cluster standby;
    private final List<Faults> faults;
    private final List<SimulatedFollower> followers;
    private final Lane lane;

    StandbySite(Cluster primary) {
        this.primary = primary;
        this.lane = primary.scheduler().lane(primary.world(), "standby");
        this.standby =
                new Cluster(
                        primary.scheduler(),
                        3,
                        lane.random().split(),
                        primary.bugs(),
                        78,
                        primary.hosts());
        this.faults = List.of(new Faults(primary), new Faults(standby));
        this.followers =
                List.of(
                        new SimulatedFollower(primary, standby),
                        new SimulatedFollower(primary, standby));
    }

    @Override
    public void start() {
        standby.members().forEach(SimulatedMember::start);
        faults.forEach(Faults::start);
        followers.forEach(SimulatedFollower::start);
        checkOften();
    }

    @Override
    public void stop() {
        faults.forEach(Faults::stop);
        followers.get(0).heal();
        followers.get(1).stop();
    }

    private void checkOften() {
        standby.running().forEach(this::checkPrefix);
        lane.after(CHECK_NANOS, "check", this::checkOften);
    }

    private void checkPrefix(SimulatedMember member) {
        if (StandbyStore.read(member.engine()).getMode() != Mode.STANDBY) {
            return;
        }
        var store = new MvccStore(member.engine());
        long revision = store.revision();
        KeyHistory truth = primary.order().of(0).keys();
        assertThat(revision).isLessThanOrEqualTo(truth.revision());
        assertThat(keys(store)).isEqualTo(truth.range(KeyRange.everything(), revision));
        long from = Math.max(2, store.compactRevision() + 1);
        var history =
                new HistoryRequest(
                        KeyRange.everything(),
                        from,
                        revision,
                        false,
                        Integer.MAX_VALUE,
                        Long.MAX_VALUE);
        assertThat(store.history().read(history).changes().stream().map(Change::kv).toList())
                .isEqualTo(
                        truth.changes(KeyRange.everything(), from, revision).stream()
                                .map(Change::kv)
                                .toList());
        for (KeyValue key : keys(store)) {
            assertThat(
                            key.getLease() == 0
                                    || LeaseRows.attachedKeys(member.engine(), key.getLease())
                                            .stream()
                                            .map(ByteString::copyFrom)
                                            .anyMatch(key.getKey()::equals))
                    .as("%s has its lease", key)
                    .isTrue();
        }
        primary.scheduler().count("prefixes");
    }

    private static List<KeyValue> keys(MvccStore store) {
        List<KeyValue> keys = new ArrayList<>();
        try (ReadTxn read = store.read()) {
            read.visit(KeyRange.everything(), keys::add);
        }
        return keys;
    }

    /** The standby has caught up. After a forced promotion, its members still agree. */
    @Override
    public void checkSettled() {
        standby.checkStates();
        for (SimulatedMember member : standby.members()) {
            var store = new MvccStore(member.engine());
            assertThat(store.revision()).isEqualTo(primary.order().of(0).keys().revision());
            assertThat(store.hasher().computedAt(0).hash().hash())
                    .isEqualTo(primary.order().of(0).hashKv(0));
        }
        followers.get(0).stop();
        SimulatedMember member = standby.members().get(0);
        Executor operator = member.thread("operator");
        var promotion =
                ChangeModeRequest.newBuilder()
                        .setAction(Action.FORCE_PROMOTE)
                        .setAllowTwoPrimaries(true)
                        .setExpectedEpoch(StandbyStore.read(member.engine()).getEpoch())
                        .build();
        operator.execute(
                () ->
                        member.node()
                                .tenant()
                                .standby()
                                .changeMode(promotion, Caller.ofMember(operator)));
        primary.scheduler().runFor(4000);
        standby.checkStates();
        assertThat(StandbyStore.read(member.engine()).getPromotion().getRevision())
                .isEqualTo(primary.order().of(0).keys().revision());
        primary.scheduler().count("promotions");
    }
}
