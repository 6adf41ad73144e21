package io.metastore.raft.jraft.network;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects heartbeats that this leader sends too late. The rule is etcd's: a heartbeat is due one
 * interval after the last one was answered, and late after a second interval. Late heartbeats
 * reveal a leader that is held up by its disk or by a long pause. Any thread.
 */
public final class LateHeartbeatDetector {
    private final long lateNanos;
    private final long forgottenNanos;
    private final Map<Long, Long> answeredNanos = new ConcurrentHashMap<>();

    /**
     * @param electionTimeoutMillis a longer gap is not counted, because a follower has looked for a
     *     new leader by then
     */
    public LateHeartbeatDetector(int intervalMillis, int electionTimeoutMillis) {
        lateNanos = 2 * intervalMillis * 1_000_000L;
        forgottenNanos = electionTimeoutMillis * 1_000_000L;
    }

    void answered(long memberId, long nowNanos) {
        answeredNanos.put(memberId, nowNanos);
    }

    /** Whether a heartbeat that is sent now is late. */
    boolean isLate(long memberId, long nowNanos) {
        Long last = answeredNanos.remove(memberId);
        if (last == null) {
            return false;
        }
        long passed = nowNanos - last;
        return passed > lateNanos && passed <= forgottenNanos;
    }
}
