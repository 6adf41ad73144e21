package io.metastore.raft.jraft.network;

import io.metastore.raft.Peer;
import io.metastore.raft.jraft.storage.DataDirectory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The addresses of the members as a member that has not started yet knows them. */
public final class StoredPeers {
    private StoredPeers() {}

    /**
     * Reads them, and writes nothing.
     *
     * @param directory has the log of the member
     * @param initial the members at its first start
     */
    public static List<Peer> read(Path directory, List<Peer> initial) {
        var file = new PeersFile(new DataDirectory(directory).peersFile(), Runnable::run);
        Map<Long, Peer> byId = new LinkedHashMap<>();
        initial.forEach(peer -> byId.put(peer.id(), peer));
        file.read().forEach(peer -> byId.put(peer.id(), peer));
        return byId.values().stream().filter(peer -> !file.isRemoved(peer.id())).toList();
    }
}
