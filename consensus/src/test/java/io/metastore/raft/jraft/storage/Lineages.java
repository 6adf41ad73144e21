package io.metastore.raft.jraft.storage;

import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.Peer;
import io.metastore.raft.ReadMode;
import java.nio.file.Path;
import java.util.List;

/** Creates the {@link LineageStore} of a member without its log. */
public final class Lineages {
    private Lineages() {}

    /** For a test that does not change it. */
    public static LineageStore unsaved() {
        return open(Path.of("target", "nothing-is-written"), false);
    }

    /** Its progress is written only when it is closed. */
    public static LineageStore open(Path directory, boolean forceNewCluster) {
        return open(directory, 1, forceNewCluster);
    }

    static LineageStore open(Path directory, long memberId, boolean forceNewCluster) {
        Peer self = Peer.at(memberId, "http://127.0.0.1:1");
        var config =
                new ConsensusConfig(
                        "test",
                        self,
                        List.of(self),
                        List.of(self),
                        self.host(),
                        self.port(),
                        directory,
                        1000,
                        100,
                        ReadMode.INDEX,
                        forceNewCluster,
                        0);
        return new DataDirectory(directory).openLineage(config, task -> {});
    }
}
