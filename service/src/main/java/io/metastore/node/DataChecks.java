package io.metastore.node;

import io.metastore.node.maintenance.PeerHashes;
import io.metastore.node.maintenance.Verification;
import io.metastore.node.membership.AutoRepair;
import io.metastore.node.membership.PeerRequestSender;

/** Creates and starts the parts of a node that compare members and replace a damaged one. */
final class DataChecks {
    private final Node node;
    private final AutoRepair repair;
    private final Verification verification;

    DataChecks(Node node) {
        this.node = node;
        var hashes =
                new PeerHashes(
                        node.cluster(),
                        node.maintenance().hashes(),
                        node.consensus,
                        new PeerRequestSender(node.consensus),
                        node.settings.proposals().timeoutMillis());
        repair =
                node.membership()
                        .repair(
                                new AutoRepair.Parts(
                                        node.proposals(), hashes, node.stores.level()::current));
        verification =
                new Verification(
                        node.settings.verification(),
                        hashes,
                        node.leadership(),
                        node.space().alarms(),
                        node.environment);
    }

    /**
     * @throws io.metastore.verification.InconsistentDataException when this member must not serve
     */
    void start() {
        verification.checkInitially();
        verification.start();
        repair.start(
                () ->
                        RepairRequests.of(
                                node.identity(),
                                node.space().disk(),
                                node.maintenance().directories()));
    }

    AutoRepair repair() {
        return repair;
    }
}
