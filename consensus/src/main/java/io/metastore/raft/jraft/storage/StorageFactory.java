package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;

/** Hands the storage of a node to the library. */
public final class StorageFactory extends DefaultJRaftServiceFactory {
    private final VoteFile voteFile;
    private final LogStorage log;
    private final SnapshotStorage snapshots;

    public StorageFactory(VoteFile voteFile, LogStorage log, SnapshotStorage snapshots) {
        this.voteFile = voteFile;
        this.log = log;
        this.snapshots = snapshots;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
        return log;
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
