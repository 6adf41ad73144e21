package io.metastore.raft;

import java.nio.file.Path;
import java.util.List;

/**
 * How a member takes part in its group.
 *
 * @param group name that all members of a cluster share
 * @param self this member; its id identifies it in the log
 * @param voters initial voters of a new group, including this member; ignored once there is a log;
 *     empty for a member that waits to be added to a group
 * @param peers known addresses of the group's members
 * @param listenHost the only address that the peer port is bound to
 * @param listenPort port of that address
 * @param directory where log, vote and snapshots are kept
 * @param electionTimeoutMillis time without a leader before an election
 * @param heartbeatIntervalMillis time between two heartbeats of a leader
 * @param readMode how a leader confirms that it still leads
 * @param forceNewCluster whether this member becomes the only voter, whatever its log says about
 *     others; every entry in its log then counts as committed
 * @param absenceBytesMax by how much a leader lets its log grow for a member that is away
 */
public record ConsensusConfig(
        String group,
        Peer self,
        List<Peer> voters,
        List<Peer> peers,
        String listenHost,
        int listenPort,
        Path directory,
        int electionTimeoutMillis,
        int heartbeatIntervalMillis,
        ReadMode readMode,
        boolean forceNewCluster,
        long absenceBytesMax) {
    public ConsensusConfig {
        voters = List.copyOf(voters);
        peers = List.copyOf(peers);
    }
}
