package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.jraft.storage.DataDirectory;

/**
 * Translates our configuration into the library's options. The constants performed best in
 * measurements.
 */
final class JRaftOptions {
    private static final int APPLY_BATCH = 128;
    private static final int APPEND_BUFFER_BYTES_MAX = 1024 * 1024;

    /**
     * A body ends with the entry that exceeds this. From 1 MiB on, it would take a region of 2 MiB.
     */
    private static final int BODY_BYTES_MAX = 512 * 1024;

    /** Their bytes have a limit of their own, in {@code SendWindow}. */
    private static final int BODIES_IN_FLIGHT_MAX = 128;

    private static final int RPC_THREADS = 6;

    /** The queue for the disk holds each append of a stall ({@link UnsyncedEntries}). */
    static final int QUEUE_ENTRIES = 16_384;

    private JRaftOptions() {}

    static void apply(ConsensusConfig config, DataDirectory directory, NodeOptions options) {
        options.setElectionTimeoutMs(config.electionTimeoutMillis());
        // Snapshots are taken only on request, and every request counts. The library keeps the log
        // back to the snapshot before the newest one.
        options.setSnapshotIntervalSecs(0);
        options.setSnapshotLogIndexMargin(0);
        // The receiver ends a transfer that stalls, and the transport one whose receiver is gone.
        options.setRpcInstallSnapshotTimeout(Integer.MAX_VALUE);
        options.setLogUri(directory.log().toString());
        options.setRaftMetaUri(directory.voteFile().toString());
        options.setSnapshotUri(directory.snapshots().toString());
        options.setDisableCli(true);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setSharedTimerPool(true);
        options.setRpcProcessorThreadPoolSize(RPC_THREADS);
        options.setRaftOptions(raftOptions(config));
    }

    private static RaftOptions raftOptions(ConsensusConfig config) {
        var options = new RaftOptions();
        options.setSyncMeta(true);
        // CheckedEntryCodec adds a checksum of its own.
        options.setEnableLogEntryChecksum(false);
        options.setDisruptorBufferSize(QUEUE_ENTRIES);
        options.setApplyBatch(APPLY_BATCH);
        options.setMaxAppendBufferSize(APPEND_BUFFER_BYTES_MAX);
        options.setMaxBodySize(BODY_BYTES_MAX);
        options.setMaxReplicatorInflightMsgs(BODIES_IN_FLIGHT_MAX);
        // Candidates that start at the same moment split the vote, so their starts are spread out.
        options.setMaxElectionDelayMs(Math.max(1, config.electionTimeoutMillis() / 2));
        options.setElectionHeartbeatFactor(
                Math.max(1, config.electionTimeoutMillis() / config.heartbeatIntervalMillis()));
        options.setReadOnlyOptions(
                switch (config.readMode()) {
                    case INDEX -> ReadOnlyOption.ReadOnlySafe;
                    case LEASE -> ReadOnlyOption.ReadOnlyLeaseBased;
                });
        return options;
    }
}
