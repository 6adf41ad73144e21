package io.metastore.simulation.careless;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.node.Tenant;
import io.metastore.node.standby.StandbyService;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The primary is lost twice, and each time the same standby is promoted. Copies of the disks from a
 * moment at which the cluster had yielded stand in for a standby that is behind.
 */
record Promotions(Chores chores) {
    void make() throws IOException {
        Site site = chores.site();
        List<Machine> all = chores.machines();
        site.act("promotions", all);
        change(Action.YIELD);
        site.pass(1000);
        Map<Machine, Volume.Copy> standby = new LinkedHashMap<>();
        for (Machine machine : all) {
            standby.put(machine, machine.copyDisk());
        }
        change(Action.RESUME);
        for (int round = 0; round < 2; round++) {
            all.forEach(chores::write);
            all.forEach(Machine::stop);
            standby.forEach(
                    (machine, disk) -> {
                        machine.changeDisk(volume -> volume.putBack(disk));
                        chores.model().diskChanged(machine);
                    });
            chores.start(all);
            change(Action.FORCE_PROMOTE);
        }
        all.forEach(chores::write);
    }

    private void change(Action action) {
        Machine member = chores.site().any(chores.machines());
        for (Tenant tenant : List.copyOf(member.node().tenants().all())) {
            StandbyService standby = tenant.standby();
            var request =
                    ChangeModeRequest.newBuilder()
                            .setAction(action)
                            .setPrimary("http://primary")
                            .setPrimaryClusterId(1)
                            .setAllowTwoPrimaries(true);
            assertThat(
                            member.ask(
                                    (node, caller) -> {
                                        long epoch = standby.status().now().getState().getEpoch();
                                        return standby.changeMode(
                                                request.setExpectedEpoch(epoch).build(), caller);
                                    }))
                    .as("%s of %s", action, tenant.name())
                    .isPresent();
        }
        // All members apply it.
        chores.site().pass(500);
    }
}
