package io.metastore.app.config;

import io.metastore.connection.ConnectionLimits;
import io.metastore.console.ConsoleSettings;
import io.metastore.log.LogSettings;
import io.metastore.log.Rotation;
import io.metastore.node.auth.AuthSettings;
import io.metastore.node.maintenance.CompactionSettings;
import io.metastore.node.maintenance.VerificationSettings;
import io.metastore.settings.SettingValues;
import io.metastore.tls.issue.SelfSignedCertificate;
import io.metastore.tls.member.TlsSettings;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All settings of one member, checked. Immutable. {@link NodeConfigMapping} makes it.
 *
 * <p>Most settings are read from {@link #values()}. The components are those that depend on each
 * other, or need more checks than their definitions have.
 *
 * @param audit null for no audit log
 * @param changed the values that are not the defaults, by the names of their settings
 */
public record NodeConfig(
        Member member,
        Urls urls,
        Cluster cluster,
        ConnectionLimits connections,
        CompactionSettings compaction,
        VerificationSettings verification,
        ConsoleSettings console,
        Security security,
        AuthSettings auth,
        @Nullable Audit audit,
        LogSettings logging,
        Map<String, String> changed) {
    public NodeConfig {
        changed = Map.copyOf(changed);
    }

    /** The value of every setting. */
    public SettingValues values() {
        return new SettingValues(changed);
    }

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
     */
    public record Member(String name, Path dataDirectory, Path walDirectory, Storage storage) {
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
     * @param advertisePeer at the first start, the same as this member's URLs in the initial
     *     cluster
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
     * What a new cluster starts with, of no importance once the member has data.
     *
     * @param token part of the ids of cluster and members
     * @param members all of them in the order given, this one included
     * @param srv where DNS has the members; {@code members} then contains only this one
     * @param existing whether a member without data joins a cluster that runs already
     * @param forceNewCluster whether a member with data becomes the only one of its cluster
     */
    public record Cluster(
            String token,
            List<InitialMember> members,
            Optional<Srv> srv,
            boolean existing,
            boolean forceNewCluster) {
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
}
