package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.google.protobuf.Message;

/**
 * Recognizes terms that no election can have led to. The library adopts any higher term that it
 * sees. After the highest possible one, no member could be elected any more.
 */
public final class Terms {
    /** An election adds one to the term, so this is years of failed elections. */
    public static final long LEAP_MAX = 1_000_000_000;

    private Terms() {}

    public static boolean isAbsurd(long current, long received) {
        return received < 0 || received - current > LEAP_MAX;
    }

    /** The term in an answer; 0 if it has none. */
    static long of(Message answer) {
        if (answer instanceof AppendEntriesResponse entries) {
            return entries.getTerm();
        }
        if (answer instanceof RequestVoteResponse vote) {
            return vote.getTerm();
        }
        if (answer instanceof InstallSnapshotResponse snapshot) {
            return snapshot.getTerm();
        }
        return answer instanceof TimeoutNowResponse timeout ? timeout.getTerm() : 0;
    }

    /** The term in a request of a leader; 0 for other requests. */
    static long ofLeader(Message request) {
        if (request instanceof AppendEntriesRequest entries) {
            return entries.getTerm();
        }
        if (request instanceof InstallSnapshotRequest snapshot) {
            return snapshot.getTerm();
        }
        return request instanceof TimeoutNowRequest timeout ? timeout.getTerm() : 0;
    }
}
