package io.metastore.cli.etcdctl.kv;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.etcdserverpb.WatchProgressRequest;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.cli.etcdctl.command.Client;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A watch stream with one watcher. One thread reads it. */
public final class WatchStream implements AutoCloseable {

    /** Responses, and the failure at the end. */
    private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

    private final StreamObserver<WatchRequest> requests;

    public WatchStream(Client client, WatchCreateRequest watcher) {
        requests = client.stubWithLeader(WatchGrpc::newStub).watch(new Receiver());
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(watcher).build());
    }

    /**
     * The revision up to which a watcher has all its events after a response; 0 if the response
     * does not tell. The header of a batch does not: etcd puts its current revision there, also
     * while the watcher is far behind.
     */
    public static long completeUpTo(WatchResponse response) {
        int events = response.getEventsCount();
        if (events > 0) {
            return response.getEvents(events - 1).getKv().getModRevision();
        }
        return response.getCreated() || response.getCanceled()
                ? 0
                : response.getHeader().getRevision();
    }

    private static StatusRuntimeException ended() {
        return Status.UNAVAILABLE.withDescription("the stream has ended").asRuntimeException();
    }

    /**
     * Waits for the next response.
     *
     * @throws StatusRuntimeException if the stream has ended
     */
    public WatchResponse next() {
        return next(Long.MAX_VALUE).orElseThrow(WatchStream::ended);
    }

    /** Waits for the next response, but not longer than this. */
    public Optional<WatchResponse> next(long millis) {
        try {
            Object next = received.poll(millis, TimeUnit.MILLISECONDS);
            if (next == null) {
                return Optional.empty();
            }
            if (next instanceof WatchResponse response) {
                return Optional.of(response);
            }
            throw next instanceof StatusRuntimeException failure ? failure : ended();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ended();
        }
    }

    /** Asks up to which revision all events have been sent. */
    public void requestProgress() {
        requests.onNext(
                WatchRequest.newBuilder()
                        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                        .build());
    }

    @Override
    public void close() {
        requests.onError(Status.CANCELLED.asRuntimeException());
    }

    private final class Receiver implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {
            received.add(response);
        }

        @Override
        public void onError(Throwable failure) {
            received.add(failure);
        }

        @Override
        public void onCompleted() {
            received.add(ended());
        }
    }
}
