package io.metastore.node;

import static io.metastore.settings.LimitFlags.MAX_TXN_OPS;

import io.metastore.member.Identity;
import io.metastore.node.auth.AuthSettings;
import io.metastore.node.kv.KvLimits;
import io.metastore.node.limits.MemberLimits;
import io.metastore.node.limits.SpaceLimits;
import io.metastore.node.maintenance.CompactionSettings;
import io.metastore.node.maintenance.VerificationSettings;
import io.metastore.node.membership.Placement;
import io.metastore.node.membership.ReconfigurationRules;
import io.metastore.node.replication.ProposalLimits;
import io.metastore.raft.ConsensusConfig;
import io.metastore.settings.Setting;
import io.metastore.settings.SettingValues;
import io.metastore.watch.WatchLimits;
import java.nio.file.Path;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The settings of a node. A part reads a setting by its name, from {@link #values()}. The other
 * components are derived from several settings, or from the machine.
 *
 * @param stateDirectory where the engine keeps its files, if it has any
 * @param reconfiguration how the member list may change
 * @param placement whether this member should lead, and what it serves as a learner
 * @param compaction how old versions are removed
 * @param verification when members compare their data
 * @param space how much space the member may use
 * @param auth how clients sign in
 * @param current the values in effect, which a reload replaces
 */
public record NodeSettings(
        Identity identity,
        ConsensusConfig consensus,
        Path stateDirectory,
        ProposalLimits proposals,
        WatchLimits watches,
        ReconfigurationRules reconfiguration,
        Placement placement,
        CompactionSettings compaction,
        VerificationSettings verification,
        SpaceLimits space,
        AuthSettings auth,
        Supplier<SettingValues> current) {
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

    /** Whoever uses a reloadable setting asks each time. */
    public SettingValues values() {
        return current.get();
    }

    /** Tells the value of a setting each time that it is asked. */
    IntSupplier count(Setting<Integer> setting) {
        return () -> values().get(setting);
    }

    KvLimits kvLimits() {
        return new KvLimits(proposals.requestBytesMax(), values().get(MAX_TXN_OPS));
    }

    MemberLimits.Settings limits() {
        return new MemberLimits.Settings(
                identity.memberId(),
                space,
                proposals,
                watches.watchersMax(),
                auth.bcryptCost(),
                current);
    }
}
