package io.metastore.node;

import io.metastore.member.Identity;
import io.metastore.node.admission.RequestLimits;
import io.metastore.node.admission.SpaceLimits;
import io.metastore.node.auth.AuthSettings;
import io.metastore.node.kv.KvLimits;
import io.metastore.node.maintenance.CompactionSettings;
import io.metastore.node.maintenance.VerificationSettings;
import io.metastore.node.membership.Placement;
import io.metastore.node.membership.ReconfigurationRules;
import io.metastore.node.replication.ProposalLimits;
import io.metastore.raft.ConsensusConfig;
import io.metastore.watch.WatchLimits;
import java.nio.file.Path;

/**
 * The settings of a node.
 *
 * @param stateDirectory where the engine keeps its files, if it has any
 * @param reconfiguration how the member list may change
 * @param placement whether this member should lead, and what it serves as a learner
 * @param snapshotEntries log entries after which a snapshot is taken
 * @param txnOpsMax operations that one list of a txn may hold
 * @param slowApplyMillis how long an entry may take to apply before it counts as slow
 * @param compaction how old versions are removed
 * @param verification when members compare their data
 * @param space how much space the member may use
 * @param requests what the requests of clients may occupy
 * @param auth how clients sign in
 */
public record NodeSettings(
        Identity identity,
        ConsensusConfig consensus,
        Path stateDirectory,
        ProposalLimits proposals,
        WatchLimits watches,
        ReconfigurationRules reconfiguration,
        Placement placement,
        long snapshotEntries,
        int txnOpsMax,
        long slowApplyMillis,
        CompactionSettings compaction,
        VerificationSettings verification,
        SpaceLimits space,
        RequestLimits requests,
        AuthSettings auth) {
    /** Time that a request has on top of two elections before it is given up. */
    private static final long REQUEST_MILLIS = 5000;

    /** Time after which a request is given up, for an election time-out. */
    public static long requestTimeoutMillis(int electionTimeoutMillis) {
        return REQUEST_MILLIS + 2L * electionTimeoutMillis;
    }

    /** The shortest lease: it has to outlive an election. */
    long leaseTtlSecondsMin() {
        long millis = 3L * consensus.electionTimeoutMillis() / 2;
        return (millis + 999) / 1000;
    }

    KvLimits kvLimits() {
        return new KvLimits(proposals.requestBytesMax(), txnOpsMax);
    }
}
