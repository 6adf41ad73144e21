package io.metastore.node;

import io.metastore.node.maintenance.Verification;
import io.metastore.node.repair.AutoRepair;
import io.metastore.node.repair.RepairRequests;
import io.metastore.peer.RepairRequest;
import java.util.List;
import java.util.function.Supplier;

/** Creates and starts the parts of a node that compare members and replace a damaged one. */
final class DataChecks {
    private final AutoRepair repair;
    private final Verification verification;
    private final Supplier<RepairRequest> ownRequest;

    DataChecks(SharedParts shared) {
        NodeSettings settings = shared.settings;
        Replication log = shared.replication;
        Supplier<List<Verification.Data>> data =
                () -> shared.tenants.all().stream().map(tenant -> tenant.comparedData).toList();
        var parts =
                new AutoRepair.Parts(
                        log.proposals(),
                        () -> data.get().stream().map(Verification.Data::hashes).toList());
        repair =
                new AutoRepair(
                        settings.reconfiguration().autoRepair(),
                        shared.cluster,
                        shared.membership.peerHealth(),
                        shared.consensus,
                        log.leadership(),
                        parts,
                        shared.environment);
        verification =
                new Verification(
                        settings.verification(),
                        data,
                        log.leadership(),
                        shared.limits.alarms(),
                        shared.environment);
        ownRequest = () -> RepairRequests.of(settings.identity(), log.disk(), shared.directories);
    }

    /**
     * @throws io.metastore.verification.InconsistentDataException when this member must not serve
     */
    void start() {
        verification.checkInitially();
        verification.start();
        repair.start(ownRequest);
    }

    AutoRepair repair() {
        return repair;
    }
}
