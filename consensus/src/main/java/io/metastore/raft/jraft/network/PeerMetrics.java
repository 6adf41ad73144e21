package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.metastore.raft.ConsensusObserver;

/** Reports heartbeats that are late and requests that fail. Any thread. */
public final class PeerMetrics {
    private final ConsensusObserver observer;
    private final LateHeartbeatDetector lateHeartbeats;

    public PeerMetrics(ConsensusObserver observer, LateHeartbeatDetector lateHeartbeats) {
        this.observer = observer;
        this.lateHeartbeats = lateHeartbeats;
    }

    /**
     * Must be called before the request is sent, because the answer may arrive before the caller
     * continues.
     */
    void sending(long memberId, Object request) {
        if (isHeartbeat(request) && lateHeartbeats.isLate(memberId, System.nanoTime())) {
            observer.heartbeatLate();
        }
    }

    void answered(long memberId, Object request) {
        if (isHeartbeat(request)) {
            lateHeartbeats.answered(memberId, System.nanoTime());
        }
    }

    void failed(long memberId) {
        observer.sendFailed(memberId);
    }

    /** Heartbeats have no entries and no data. A probe has no entries either, but empty data. */
    private static boolean isHeartbeat(Object request) {
        return request instanceof AppendEntriesRequest entries
                && entries.getEntriesCount() == 0
                && !entries.hasData();
    }
}
