package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import io.metastore.raft.ConsensusObserver;
import java.util.concurrent.atomic.LongAdder;

/**
 * Creates the storage of a node: the library's own for log and snapshots, and {@link VoteFile} for
 * term and vote.
 */
public final class StorageFactory extends DefaultJRaftServiceFactory {
    private final VoteFile voteFile;
    private final ConsensusObserver observer;
    private final SnapshotStorage snapshots;

    /**
     * @param logBytes counts what is written to the log
     */
    public StorageFactory(
            VoteFile voteFile,
            SnapshotStorage snapshots,
            ConsensusObserver observer,
            LongAdder logBytes) {
        this.voteFile = voteFile;
        this.snapshots = snapshots;
        this.observer =
                new ConsensusObserver() {
                    @Override
                    public void logWritten(long nanos, long bytes) {
                        logBytes.add(bytes);
                        observer.logWritten(nanos, bytes);
                    }
                };
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
        return new MeasuredLogStorage(uri, raftOptions, observer);
    }

    @Override
    public LogEntryCodecFactory createLogEntryCodecFactory() {
        return CheckedEntryCodec.INSTANCE;
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions raftOptions) {
        return voteFile;
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return snapshots;
    }
}
