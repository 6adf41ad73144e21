package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.util.ThreadId;
import com.google.protobuf.Message;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The library's replicators, each of which sends entries and heartbeats to one follower. Any
 * thread.
 */
public final class Replicators {
    private volatile @Nullable ReplicatorGroup group;
    private volatile LongSupplier windowBytes = () -> Long.MAX_VALUE;
    private volatile LongConsumer sendingListener = bytes -> {};
    private volatile ObjLongConsumer<PeerId> matchListener = (follower, index) -> {};

    private volatile ProgressListener progressListener = (member, index, committed) -> {};

    /** Hears of each successful response to entries or a heartbeat. */
    @FunctionalInterface
    public interface ProgressListener {
        /**
         * @param index the member has all entries up to this one
         * @param committedIndex that of the leader when it sent the request
         */
        void matched(long memberId, long index, long committedIndex);
    }

    /** Called by {@link PeerClient}, to which the library passes its replicators. */
    void use(ReplicatorGroup group) {
        this.group = group;
    }

    /**
     * Sets the listener for confirmed entries. It is called with the follower and the index up to
     * which the follower has all entries.
     */
    public void onMatch(ObjLongConsumer<PeerId> listener) {
        matchListener = listener;
    }

    public void onProgress(ProgressListener listener) {
        progressListener = listener;
    }

    /**
     * Bounds the bytes that are on their way to each follower.
     *
     * @param listener is told by how much their sum grows or shrinks
     */
    public void limitWindows(LongSupplier bytesMax, LongConsumer listener) {
        windowBytes = bytesMax;
        sendingListener = listener;
    }

    /** Counts entries in the window of their follower, until the result is run. */
    Runnable sending(long memberId, Message request) {
        ReplicatorGroup replicators = group;
        int size = request instanceof AppendEntriesRequest append ? append.getData().size() : 0;
        ThreadId replicator =
                size == 0 || replicators == null
                        ? null
                        : replicators.getReplicator(PeerIds.peerId(memberId));
        if (replicator == null) {
            return () -> {};
        }
        SendWindow window = SendWindow.of((Replicator) replicator.getData(), windowBytes);
        LongConsumer count = sendingListener.andThen(window::add);
        long bytes = SendWindow.heapBytes(size);
        count.accept(bytes);
        return () -> count.accept(-bytes);
    }

    void responded(long memberId, AppendEntriesRequest request, AppendEntriesResponse response) {
        if (response.getSuccess()) {
            long index = request.getPrevLogIndex() + request.getEntriesCount();
            progressListener.matched(memberId, index, request.getCommittedIndex());
        }
    }

    /** Called when the library has processed an answer to entries. */
    void entriesAnswered(
            PeerId follower, AppendEntriesRequest request, AppendEntriesResponse response) {
        if (response.getSuccess()) {
            matchListener.accept(follower, request.getPrevLogIndex() + request.getEntriesCount());
        }
    }

    /**
     * Sends a heartbeat now. Does not wait for a connection.
     *
     * @param done called once within the timeout of a heartbeat, possibly before this method
     *     returns
     */
    public void sendHeartbeat(PeerId follower, RpcResponseClosure<AppendEntriesResponse> done) {
        ReplicatorGroup replicators = group;
        if (replicators == null) {
            done.run(new Status(RaftError.EHOSTDOWN, "no replicators"));
        } else {
            replicators.sendHeartbeat(follower, done);
        }
    }
}
