package io.metastore.raft.jraft;

import io.metastore.raft.Peer;
import io.metastore.raft.jraft.storage.EmptySegments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Like {@link RestoredLog}, with a log in segments, because RocksDB cannot be simulated. */
public final class RestoredSegments {
    private RestoredSegments() {}

    public static void create(Path directory, List<Peer> voters, RestoredLog.StateWriter state)
            throws IOException {
        EmptySegments.create(directory, RestoredLog.INDEX + 1);
        RestoredLog.createBesideLog(directory, voters, state);
    }
}
