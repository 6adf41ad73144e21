package io.metastore.tests.releases;

import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import io.metastore.tests.releases.RecordedCluster.Role;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** This build opens the stopped clusters of all releases, whose logs have unequal lengths. */
@OnCluster(members = 3, products = Product.METASTORE, storages = Storage.MEMORY)
final class StoredClusterIT {
    private final Launcher launcher;

    StoredClusterIT(Launcher launcher) {
        this.launcher = launcher;
    }

    static List<RecordedCluster> all() throws IOException {
        return RecordedCluster.all();
    }

    /** The oldest data, a tenant that grows beyond its quota, and an unfinished upgrade. */
    @Tag("stored-data")
    @ParameterizedTest
    @CsvSource({
        "4e3e9a34, 4e3e9a34, rocksdb, FOLLOWER",
        "4fcd9e77, 4fcd9e77, memory, LEADER",
        "639ab56f, 69f76540, memory, FOLLOWER"
    })
    void a_sample_opens_whole(String founder, String last, String engine, Role leader)
            throws IOException {
        open(new RecordedCluster(new Recording(founder), new Recording(last), engine), leader);
    }

    @Tag("upgrade-long")
    @ParameterizedTest
    @MethodSource("all")
    void each_opens_whole_with_the_last_write_of_its_old_leader(RecordedCluster recorded)
            throws IOException {
        open(recorded, Role.LEADER);
    }

    private void open(RecordedCluster recorded, Role leader) throws IOException {
        try (var cluster = new OpenedCluster(launcher, recorded)) {
            cluster.startLedBy(leader);
            cluster.assertWhole(leader == Role.LEADER);
        }
    }
}
