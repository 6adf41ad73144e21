package io.metastore.tests.junit;

import static java.util.Map.entry;

import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Setup;
import io.metastore.tests.cluster.Storage;
import java.util.List;
import java.util.Map;

/**
 * Selects the clusters for a scenario in a normal build. {@code -Pfull} runs it on all clusters
 * that it names.
 */
final class Gate {
    private static final Setup MEMORY_X1 = new Setup(Product.METASTORE, Storage.MEMORY, 1);
    private static final Setup ROCKSDB_X1 = new Setup(Product.METASTORE, Storage.ROCKSDB, 1);
    private static final Setup MIXED_X3 = new Setup(Product.METASTORE, Storage.MIXED, 3);

    /**
     * Both engines, a single member, and three members with different engines. A plain build starts
     * only the three.
     */
    private static final List<Setup> USUAL =
            Boolean.getBoolean("e2e.selected") ? List.of(MEMORY_X1, MIXED_X3) : List.of(MIXED_X3);

    /** Scenarios that start many members, with the clusters that find most problems. */
    private static final Map<String, List<Setup>> CHOSEN =
            Map.ofEntries(
                    entry("BackupIT", List.of(ROCKSDB_X1)),
                    entry("DurabilityIT", List.of(MIXED_X3)),
                    entry("FullDiskIT", List.of(MEMORY_X1, ROCKSDB_X1)),
                    entry("MembershipIT", List.of(ROCKSDB_X1)),
                    entry("SmallMemberIT", List.of(MEMORY_X1, ROCKSDB_X1)),
                    entry("SnapshotIT", List.of(MIXED_X3)));

    private Gate() {}

    /**
     * Selects from the clusters that a scenario names. If none is among the chosen, returns all:
     * only a tag keeps a scenario out of a run. Real etcd gets the same number of members.
     */
    static List<Setup> of(String scenario, List<Setup> named) {
        List<Setup> chosen = CHOSEN.getOrDefault(scenario, USUAL);
        List<Setup> picked =
                named.stream()
                        .filter(setup -> chosen.stream().anyMatch(other -> isLike(other, setup)))
                        .toList();
        return picked.isEmpty() ? named : picked;
    }

    private static boolean isLike(Setup chosen, Setup setup) {
        return setup.product() == Product.ETCD
                ? setup.size() == chosen.size()
                : setup.equals(chosen);
    }
}
