package io.metastore.app.config;

import io.metastore.connection.client.ConnectionLimits;
import io.metastore.console.ConsoleSettings;
import io.metastore.log.LogSettings;
import io.metastore.log.Rotation;
import io.metastore.node.admission.RequestLimits;
import io.metastore.node.auth.AuthSettings;
import io.metastore.node.maintenance.CompactionSettings;
import io.metastore.node.maintenance.VerificationSettings;
import io.metastore.raft.ReadMode;
import io.metastore.tls.TlsSettings;
import io.metastore.tls.issue.SelfSignedCertificate;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All settings of one member, checked and complete: no value is missing and the values fit each
 * other. Immutable. {@link NodeConfigMapping} makes it and says how to add a setting.
 *
 * @param changed the values that are not the defaults, by the names of their settings
 */
public record NodeConfig(
        Member member,
        Urls urls,
        Cluster cluster,
        Raft raft,
        Limits limits,
        RequestLimits requests,
        ConnectionLimits connections,
        KeepAlive keepAlive,
        History history,
        CompactionSettings compaction,
        Space space,
        VerificationSettings verification,
        Http http,
        ConsoleSettings console,
        Security security,
        Access access,
        LogSettings logging,
        Map<String, String> changed) {
    public NodeConfig {
        changed = Map.copyOf(changed);
    }

    /**
     * Who may do what, and who did it.
     *
     * @param audit null for no audit log
     */
    public record Access(AuthSettings auth, @Nullable Audit audit) {}

    /**
     * The audit log.
     *
     * @param target a file or {@code stdout}
     * @param rotation when the file is replaced by a new one
     */
    public record Audit(String target, Rotation rotation) {}

    /**
     * TLS.
     *
     * @param clients for client and metrics URLs with {@code https}; off if there are none
     * @param peers for peer URLs with {@code https}; off if there are none
     * @param selfSigned certificates among them that the member creates if it does not have them
     * @param certificateUsers whether clients act as the user that their certificate names
     * @param peerOrigins whether certificates of other members must be for their addresses
     */
    public record Security(
            TlsSettings clients,
            TlsSettings peers,
            List<SelfSignedCertificate> selfSigned,
            boolean certificateUsers,
            boolean peerOrigins) {
        public Security {
            selfSigned = List.copyOf(selfSigned);
        }
    }

    /** Engine for the state. */
    public enum Storage {
        MEMORY,
        ROCKSDB
    }

    /**
     * Which member this is.
     *
     * @param name its name in {@code initial-cluster}
     * @param dataDirectory everything it keeps, relative to the working directory unless absolute
     * @param walDirectory the Raft log; below the data directory unless it was set
     * @param storage engine for the state
     * @param rocksDbMemoryBytes bound for the native memory of that engine; 0 for its default
     */
    public record Member(
            String name,
            Path dataDirectory,
            Path walDirectory,
            Storage storage,
            long rocksDbMemoryBytes) {
        /** Where the engine keeps its files. Does not exist with storage in memory. */
        public Path stateDirectory() {
            return storage == Storage.ROCKSDB
                    ? dataDirectory.resolve("member").resolve("state")
                    : walDirectory.resolve("state");
        }
    }

    /**
     * Addresses. Only the lists for HTTP and metrics may be empty.
     *
     * @param listenClient gRPC for clients, and HTTP unless it has its own; the first is the main
     *     port
     * @param listenHttp only HTTP for clients, often none
     * @param advertiseClient shown in the member list
     * @param listenPeer Raft and calls between members
     * @param advertisePeer the same as this member's URLs in the initial cluster
     * @param listenMetrics further addresses for metrics and health, often none
     */
    public record Urls(
            List<URI> listenClient,
            List<URI> listenHttp,
            List<URI> advertiseClient,
            List<URI> listenPeer,
            List<URI> advertisePeer,
            List<URI> listenMetrics) {
        public Urls {
            listenClient = List.copyOf(listenClient);
            listenHttp = List.copyOf(listenHttp);
            advertiseClient = List.copyOf(advertiseClient);
            listenPeer = List.copyOf(listenPeer);
            advertisePeer = List.copyOf(advertisePeer);
            listenMetrics = List.copyOf(listenMetrics);
        }

        /** All addresses for requests of clients. */
        public List<URI> listenClientOrHttp() {
            return Stream.of(listenClient, listenHttp).flatMap(List::stream).toList();
        }

        /** Whether the member listens on that address for other members. */
        public boolean isForPeers(SocketAddress address) {
            return address instanceof InetSocketAddress inet
                    && listenPeer.stream().anyMatch(url -> url.getPort() == inet.getPort());
        }
    }

    /**
     * What a new cluster starts with, of no importance once the member has data; and what may
     * change.
     *
     * @param token part of the ids of cluster and members
     * @param members all of them in the order given, this one included
     * @param srv where DNS has the members; {@code members} then contains only this one
     * @param existing whether a member without data joins a cluster that runs already
     * @param strictReconfiguration whether changes of members that risk the majority are refused
     * @param learnersMax learners allowed in the cluster
     * @param forceNewCluster whether a member with data becomes the only one of its cluster
     * @param strangersMax connections to the peer port from processes that are not members
     */
    public record Cluster(
            String token,
            List<InitialMember> members,
            Optional<Srv> srv,
            boolean existing,
            boolean strictReconfiguration,
            int learnersMax,
            boolean forceNewCluster,
            int strangersMax) {
        public Cluster {
            members = List.copyOf(members);
        }
    }

    /**
     * The SRV records of a cluster.
     *
     * @param name tells the clusters of one domain apart; may be empty
     */
    public record Srv(String domain, String name) {}

    /** Times and counts of consensus; a count is of log entries. */
    public record Raft(
            int heartbeatIntervalMillis,
            int electionTimeoutMillis,
            long snapshotCountEntries,
            ReadMode readMode) {}

    /**
     * Bounds for what clients may ask.
     *
     * @param waitingWritesMax writes that wait for a place in the log
     * @param largeWriteBytesPerSecond what one client may write in large values while others write
     * @param stopMillisMax how long their calls may take to finish when the member stops
     */
    public record Limits(
            int requestBytesMax,
            int txnOpsMax,
            long concurrentStreamsMax,
            int waitingWritesMax,
            int largeWriteBytesPerSecond,
            long stopMillisMax) {}

    /**
     * Pings on client connections, in milliseconds.
     *
     * @param intervalMillis time between our own pings; 0 for none
     * @param timeoutMillis time for the answer; 0 for no check
     */
    public record KeepAlive(long intervalMillis, long timeoutMillis) {}

    /**
     * Watches, and the times after which a request counts as slow.
     *
     * @param watchersMax watchers of all clients; 0 for the default
     * @param watchersPerStreamMax the part of them that one stream may have
     * @param watchBufferBytesMax events that wait for the client of a stream
     */
    public record History(
            long watchersMax,
            int watchersPerStreamMax,
            long watchBufferBytesMax,
            long watchProgressIntervalMillis,
            long slowApplyMillis,
            long slowUnaryMillis) {}

    /**
     * How much the member may fill.
     *
     * @param quotaBytes size that the state may have; negative for no bound
     * @param diskReserveBytes room on the disk below which writes are refused; empty for the
     *     default
     * @param messageMemoryBytes memory for messages of clients; 0 for the default
     */
    public record Space(long quotaBytes, OptionalLong diskReserveBytes, long messageMemoryBytes) {}

    /**
     * The HTTP side of the client port.
     *
     * @param gateway whether the JSON gateway is served
     * @param corsOrigins origins of browsers that may call; {@code *} for all
     * @param hosts host names that requests may carry; {@code *} for all
     * @param extensiveMetrics whether each gRPC method has a histogram
     * @param eventStreamsMax clients that receive events over HTTP
     * @param storeAtRoot whether the paths of {@code /store} exist at the root, too
     */
    public record Http(
            boolean gateway,
            List<String> corsOrigins,
            List<String> hosts,
            boolean extensiveMetrics,
            int eventStreamsMax,
            boolean storeAtRoot) {
        public Http {
            corsOrigins = List.copyOf(corsOrigins);
            hosts = List.copyOf(hosts);
        }
    }
}
