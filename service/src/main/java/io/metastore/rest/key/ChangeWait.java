package io.metastore.rest.key;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.node.access.WatchAccess;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.Exchange;
import io.metastore.watch.WatchHub;
import io.metastore.watch.WatchSink;
import io.metastore.watch.WatchStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Waits for the next change of a key. Event loop. */
final class ChangeWait implements WatchSink {
    private final CompletableFuture<Boolean> changed = new CompletableFuture<>();
    private final Call call;
    private final ByteString key;
    private final WatchStream stream;

    private ChangeWait(WatchHub hub, Call call, ByteString key) {
        this.call = call;
        this.key = key;
        this.stream = hub.open(this, call.exchange().eventLoop());
    }

    /**
     * Completes with true as soon as the key has changed at {@code revision} or later; with false
     * after the given time or when the client has left. Changes that have been compacted do not
     * count.
     */
    static CompletionStage<Boolean> from(
            WatchHub hub, Call call, ByteString key, long revision, long millis) {
        Exchange exchange = call.exchange();
        ChangeWait wait = new ChangeWait(hub, call, key);
        ScheduledFuture<?> timer =
                exchange.eventLoop()
                        .schedule(
                                () -> wait.changed.complete(false), millis, TimeUnit.MILLISECONDS);
        exchange.request().response().closeHandler(closed -> wait.changed.complete(false));
        wait.watch(revision);
        return wait.changed.whenComplete(
                (done, failure) -> {
                    timer.cancel(false);
                    wait.stream.close();
                });
    }

    private void watch(long revision) {
        if (!changed.isDone()) {
            WatchAccess.create(
                    stream,
                    WatchCreateRequest.newBuilder().setKey(key).setStartRevision(revision).build(),
                    call.caller());
        }
    }

    @Override
    public boolean isReady() {
        return !changed.isDone();
    }

    @Override
    public void send(WatchResponse response) {
        long compactRevision = response.getCompactRevision();
        if (compactRevision > 0) {
            call.exchange().eventLoop().execute(() -> watch(compactRevision + 1));
        } else if (response.getEventsCount() > 0 || response.getCanceled()) {
            changed.complete(true);
        }
    }

    @Override
    public void fail(EtcdError error) {
        if (error == EtcdError.UNHEALTHY) {
            // This member has stopped serving watches. The read that follows tells why.
            changed.complete(true);
        } else {
            changed.completeExceptionally(error.exception());
        }
    }
}
