package io.metastore.node.lock;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.api.v3electionpb.LeaderResponse;
import io.metastore.log.LimitWarning;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.Failures;
import org.jspecify.annotations.Nullable;

/**
 * Reports the leader of an election, its later proposals, and its successors. A client that is too
 * slow gets only the newest, which is read when it is ready, so that no value waits in memory for
 * it.
 *
 * <p>The observation watches the key of the leader, or all keys of the election while there is no
 * leader. Confined to the executor of the caller.
 */
public final class LeaderObservation implements KeyWatch.Listener {
    private final LockEnvironment environment;
    private Caller caller;
    private final ByteString name;
    private final LeaderSink sink;
    private @Nullable KeyWatch watch;
    private boolean hasLeader;

    /** Whether the client has missed a report. Nothing is watched or read until it is ready. */
    private boolean behind;

    private boolean closed;

    LeaderObservation(
            LockEnvironment environment, Caller caller, ByteString name, LeaderSink sink) {
        this.environment = environment;
        this.caller = caller;
        this.name = name;
        this.sink = sink;
    }

    void start() {
        if (environment.waiters().add()) {
            look();
        } else {
            closed = true;
            LimitWarning.LOCK_WAITERS.reached();
            sink.fail(EtcdError.TOO_MANY_REQUESTS.exception());
        }
    }

    /** The client can receive responses again. */
    public void onReady() {
        if (behind && !closed && sink.isReady()) {
            behind = false;
            look();
        }
    }

    /** Ends the observation. It sends nothing afterwards. */
    public void close() {
        if (!closed) {
            closed = true;
            stopWatching();
            environment.waiters().remove();
        }
    }

    private void look() {
        stopWatching();
        environment.kv().range(QueueRequests.oldest(name), caller).whenComplete(this::looked);
    }

    private void looked(@Nullable RangeResponse response, @Nullable Throwable failure) {
        if (closed) {
            return;
        }
        if (response == null) {
            fail(failure);
            return;
        }
        caller = caller.established();
        long next = response.getHeader().getRevision() + 1;
        if (response.getKvsCount() > 0) {
            report(response.getHeader(), response.getKvs(0));
            watchLeader(response.getKvs(0).getKey(), next);
        } else {
            hasLeader = false;
            watch(
                    QueueRequests.prefix(name),
                    QueueRequests.prefixEnd(name),
                    next,
                    FilterType.NODELETE);
        }
    }

    private void watchLeader(ByteString key, long fromRevision) {
        hasLeader = true;
        watch(key, ByteString.EMPTY, fromRevision);
    }

    private void watch(ByteString key, ByteString end, long fromRevision, FilterType... without) {
        stopWatching();
        if (!closed && !behind) {
            watch = new KeyWatch(environment.watches(), caller, this);
            watch.add(key, end, fromRevision, without);
        }
    }

    private void stopWatching() {
        if (watch != null) {
            watch.close();
            watch = null;
        }
    }

    @Override
    public void changed(WatchResponse response) {
        for (Event event : response.getEventsList()) {
            KeyValue kv = event.getKv();
            if (event.getType() == EventType.DELETE) {
                look();
                return;
            }
            if (!hasLeader) {
                // Of several new keys, the first one belongs to the leader.
                ResponseHeader.Builder header = response.getHeader().toBuilder();
                report(header.setRevision(kv.getModRevision()).build(), kv);
                watchLeader(kv.getKey(), kv.getModRevision() + 1);
                return;
            }
            report(response.getHeader(), kv);
            if (behind) {
                return;
            }
        }
        if (response.getEventsCount() == 0) {
            look();
        }
    }

    @Override
    public void failed(EtcdError error) {
        fail(error.exception());
    }

    private void report(ResponseHeader header, KeyValue kv) {
        if (sink.isReady()) {
            sink.send(LeaderResponse.newBuilder().setHeader(header).setKv(kv).build());
        } else {
            behind = true;
            stopWatching();
        }
    }

    private void fail(@Nullable Throwable failure) {
        if (!closed && failure != null) {
            close();
            sink.fail(Failures.cause(failure));
        }
    }
}
