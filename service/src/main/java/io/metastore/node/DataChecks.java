package io.metastore.node;

import io.metastore.node.maintenance.PeerHashes;
import io.metastore.node.maintenance.Verification;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.repair.AutoRepair;
import io.metastore.node.repair.RepairRequests;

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
                        node.tenant().maintenance().hashes(),
                        node.consensus,
                        new PeerRequestSender(node.consensus),
                        node.settings.proposals().timeoutMillis());
        repair =
                new AutoRepair(
                        node.settings.reconfiguration().autoRepair(),
                        node.cluster(),
                        node.membership().peerHealth(),
                        node.consensus,
                        node.leadership(),
                        new AutoRepair.Parts(
                                node.proposals(), hashes, node.stores.level()::current),
                        node.environment);
        verification =
                new Verification(
                        node.settings.verification(),
                        hashes,
                        node.leadership(),
                        node.tenant().guards().alarms(),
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
                                node.tenant().guards().disk(),
                                node.directories()));
    }

    AutoRepair repair() {
        return repair;
    }
}
