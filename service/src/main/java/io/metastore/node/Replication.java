package io.metastore.node;

import static io.metastore.settings.OwnFlags.MAX_WAITING_READS;

import io.metastore.api.EtcdError;
import io.metastore.level.CommandFields;
import io.metastore.node.disk.DataDisks;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.LeaderDiskStatus;
import io.metastore.node.lease.WaitingKeepAlives;
import io.metastore.node.limits.MemberLimits;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.replication.EntryRouter;
import io.metastore.node.replication.LeaderLog;
import io.metastore.node.replication.Leadership;
import io.metastore.node.replication.LeaseClock;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.replication.Proposals;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeStats;
import io.metastore.node.state.Stores;
import io.metastore.peer.LeaseClockResponse;
import io.metastore.raft.Consensus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Connects a node to the log: everything that proposals and linearizable reads pass through.
 *
 * @param disk the disks that hold the log and the state. The leader rejects entries while they are
 *     full
 */
record Replication(
        Leadership leadership,
        LeaseClock leaseClock,
        DiskSpace disk,
        LeaderDiskStatus leaderDisk,
        LeaderLog log,
        Proposals proposals,
        WaitingKeepAlives keepAlives,
        LinearizableReads reads) {

    static Replication of(
            NodeSettings settings,
            Stores stores,
            Consensus consensus,
            NodeEnvironment environment,
            NodeStats stats) {
        long timeoutMillis = settings.proposals().timeoutMillis();
        Leadership leadership =
                new Leadership(
                        environment.nanoTime(), settings.consensus().electionTimeoutMillis());
        LeaseClock clock =
                new LeaseClock(
                        environment.nanoTime(),
                        stores.clockMillis(),
                        leadership.electionTimeoutMillis() / 2);
        DiskSpace disk =
                DataDisks.spaceFor(
                        List.of(settings.consensus().directory(), settings.stateDirectory()),
                        settings.space().diskReserveBytes());
        LeaderDiskStatus leaderDisk = new LeaderDiskStatus(environment.nanoTime());
        LongSupplier unixSeconds = () -> environment.wallMillis().getAsLong() / 1000;
        LeaderLog log = new LeaderLog(consensus, leadership, clock, disk, unixSeconds);
        Proposals proposals =
                new Proposals(
                        environment.randomLongs().getAsLong(),
                        settings.proposals(),
                        leadership,
                        new EntryRouter(log, consensus, leadership, leaderDisk, timeoutMillis),
                        command -> CommandFields.KNOWN.encode(command, stores.level().current()),
                        environment.nanoTime());
        var reads =
                new LinearizableReads(
                        consensus,
                        leadership,
                        environment.timer(),
                        stats,
                        timeoutMillis,
                        settings.count(MAX_WAITING_READS));
        var keepAlives = new WaitingKeepAlives(() -> leaderClock(consensus, leadership), reads);
        return new Replication(
                leadership, clock, disk, leaderDisk, log, proposals, keepAlives, reads);
    }

    private static CompletionStage<LeaseClockResponse> leaderClock(
            Consensus consensus, Leadership leadership) {
        long leaderId = leadership.leader().memberId();
        return leaderId == 0
                ? CompletableFuture.failedStage(EtcdError.NO_LEADER.exception())
                : new PeerRequestSender(consensus).leaseClock(leaderId);
    }

    MemberLimits.Log forLimits(Consensus consensus) {
        return new MemberLimits.Log(
                proposals,
                reads,
                disk,
                leaderDisk,
                () -> consensus.activity().sync().heldBytes(),
                consensus::proposedBytes);
    }
}
