package io.metastore.tests.releases;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The archive of a stopped cluster of three members whose logs have unequal lengths. It has a data
 * directory for each member, named like the member, and the files {@link #ROLES} and {@link
 * #CONTENTS}.
 *
 * @param founder the release that has created the cluster, and so decided its level and features
 * @param last the release that has run it last. If that is another one, the upgrade is unfinished
 */
record RecordedCluster(Recording founder, Recording last, String engine) {
    /** The members' names, in the order of {@link Role}. */
    static final String ROLES = "roles.txt";

    /** The {@link Contents} that were acknowledged. */
    static final String CONTENTS = "contents.txt";

    /** The key of the write that only the leader has in its log. */
    static final String UNACKNOWLEDGED = "unacknowledged";

    /** A tenant of level 7 whose long keys count for more than its quota from level 8 on. */
    static final String TIGHT = "tight";

    /** How far a member has come. */
    enum Role {
        /** It was killed with a write in its log that it could not commit. */
        LEADER,
        /** It was killed with all acknowledged writes. */
        FOLLOWER,
        /** It was stopped before the second round of writes. */
        BEHIND
    }

    /** Those of each release, whether or not their files exist, and the unfinished upgrades. */
    static List<RecordedCluster> all() throws IOException {
        List<RecordedCluster> all = new ArrayList<>();
        for (Recording release : Recording.all()) {
            Recording.ENGINES.forEach(
                    engine -> all.add(new RecordedCluster(release, release, engine)));
        }
        Recording last = new Recording("69f76540");
        all.add(new RecordedCluster(new Recording("639ab56f"), last, "memory"));
        all.add(new RecordedCluster(new Recording("639ab56f"), last, "rocksdb"));
        all.add(new RecordedCluster(new Recording("b861d4bf"), last, "rocksdb"));
        return all;
    }

    boolean hasTightTenant() {
        return founder.hasTenants() && !founder.backsUpTenantSettings();
    }

    Path archive() {
        String origin = founder.equals(last) ? "" : "from-" + founder + "-";
        return last.directory().resolve("cluster-" + origin + engine + ".zip");
    }

    /** Waits until no other test uses the ports that are in the data. */
    RecordedPorts reservePorts() {
        return RecordedPorts.reserve(toString());
    }

    /** Must not change, because the ports follow from it. */
    @Override
    public String toString() {
        return last + "/" + archive().getFileName();
    }
}
