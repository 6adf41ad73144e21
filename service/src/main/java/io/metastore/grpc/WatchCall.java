package io.metastore.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.grpc.Calls.CallClient;
import io.metastore.message.ResponsePart;
import io.metastore.message.ResponseParts;
import io.metastore.message.VertxInternals;
import io.metastore.node.access.WatchAccess;
import io.metastore.watch.WatchHub;
import io.metastore.watch.WatchSink;
import io.metastore.watch.WatchStream;
import java.util.List;

/** A Watch call: receives the client's requests and sends the events of its stream. Event loop. */
final class WatchCall implements StreamObserver<WatchRequest>, WatchSink {
    private final CallClient client;
    private final ServerCallStreamObserver<WatchResponse> observer;
    private final WatchStream stream;
    private boolean hasRequestOut = true;
    private boolean ended;

    WatchCall(CallClient client, WatchHub hub, ServerCallStreamObserver<WatchResponse> observer) {
        this.client = client;
        this.observer = observer;
        this.stream = hub.open(this, VertxInternals.eventLoop());
        observer.disableAutoRequest();
        observer.setOnReadyHandler(this::onReady);
        observer.setOnCancelHandler(this::end);
        observer.request(1);
    }

    @Override
    public void onNext(WatchRequest request) {
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> {
                WatchAccess.create(stream, request.getCreateRequest(), client::call)
                        .thenRun(this::answered);
                return;
            }
            case CANCEL_REQUEST -> stream.cancel(request.getCancelRequest());
            case PROGRESS_REQUEST -> stream.progress();
            case REQUESTUNION_NOT_SET -> {}
        }
        answered();
    }

    /** Responses have the order of their requests, so one is read after the other. */
    private void answered() {
        hasRequestOut = false;
        requestNext();
    }

    private void onReady() {
        stream.onReady();
        requestNext();
    }

    /** Reads the next request only while there is room for its response. */
    private void requestNext() {
        if (!ended && !hasRequestOut && stream.hasRoom()) {
            hasRequestOut = true;
            observer.request(1);
        }
    }

    @Override
    public void onError(Throwable failure) {
        end();
    }

    /**
     * A client that has closed its side of the stream continues to receive events until it cancels
     * the call.
     */
    @Override
    public void onCompleted() {}

    @Override
    public boolean isReady() {
        return !ended && observer.isReady();
    }

    @Override
    public void send(WatchResponse response) {
        if (!ended) {
            observer.onNext(response);
        }
    }

    @Override
    public void sendHead(WatchResponse head, long eventBytes) {
        if (!ended) {
            SingleMessageOutput.send(observer, new ResponseParts().head(head, List.of(eventBytes)));
        }
    }

    @Override
    public void sendPart(WatchResponse events, boolean last) {
        if (!ended) {
            SingleMessageOutput.send(observer, new ResponsePart.Events(events, last));
        }
    }

    @Override
    public void fail(EtcdError error) {
        if (!ended) {
            end();
            Calls.fail(observer, error.exception());
        }
    }

    private void end() {
        ended = true;
        stream.close();
    }
}
