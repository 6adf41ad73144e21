package io.metastore.node;

import io.metastore.node.maintenance.PeerHashes;
import io.metastore.node.maintenance.Verification;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.repair.AutoRepair;
import io.metastore.node.repair.RepairRequests;
import io.metastore.verification.ClusterHashes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates and starts the parts of a node that compare members and replace a damaged one. */
final class DataChecks {
    private final Node node;
    private final AutoRepair repair;
    private final Verification verification;
    private final Map<Tenant, Verification.Checks> tenants = new HashMap<>();

    DataChecks(Node node) {
        this.node = node;
        ClusterHashes hashes = hashesOf(node.tenant());
        repair =
                new AutoRepair(
                        node.settings.reconfiguration().autoRepair(),
                        node.cluster(),
                        node.membership().peerHealth(),
                        node.consensus,
                        node.leadership(),
                        new AutoRepair.Parts(
                                node.proposals(),
                                () -> withTenants(hashes),
                                node.stores.level()::current),
                        node.environment);
        verification =
                new Verification(
                        node.settings.verification(),
                        hashes,
                        node.leadership(),
                        node.tenant().guards().alarms(),
                        node.environment);
        verification.includeTenants(this::ofTenants);
        node.tenants().onChange(this::forget);
    }

    private List<ClusterHashes> withTenants(ClusterHashes own) {
        var others = ofTenants().stream().map(Verification.Checks::hashes);
        return Stream.concat(Stream.of(own), others).toList();
    }

    private synchronized void forget(Tenant removed) {
        tenants.remove(removed);
    }

    private ClusterHashes hashesOf(Tenant tenant) {
        return new PeerHashes(
                node.cluster(),
                tenant.maintenance().hashes(),
                node.consensus,
                new PeerRequestSender(node.consensus, tenant.number()),
                node.settings.proposals().timeoutMillis());
    }

    private synchronized List<Verification.Checks> ofTenants() {
        return node.tenants().all().stream().map(this::checksOf).toList();
    }

    private Verification.Checks checksOf(Tenant tenant) {
        return tenants.computeIfAbsent(
                tenant, added -> verification.new Checks(hashesOf(added), added::name));
    }

    /**
     * @throws io.metastore.verification.InconsistentDataException when this member must not serve
     */
    void start() {
        verification.checkInitially();
        verification.start();
        var disk = node.tenant().guards().disk();
        repair.start(() -> RepairRequests.of(node.identity(), disk, node.directories()));
    }

    AutoRepair repair() {
        return repair;
    }
}
