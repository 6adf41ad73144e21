package io.metastore.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.metastore.api.EtcdException;
import io.metastore.api.v3electionpb.LeaderRequest;
import io.metastore.api.v3electionpb.LeaderResponse;
import io.metastore.grpc.Calls.CallClient;
import io.metastore.node.lock.ElectionService;
import io.metastore.node.lock.LeaderObservation;
import io.metastore.node.lock.LeaderSink;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An Observe call: sends the leaders of an election. Event loop. */
final class ObserveCall implements LeaderSink {
    private final ServerCallStreamObserver<LeaderResponse> observer;
    private @Nullable LeaderObservation observation;
    private boolean ended;

    private ObserveCall(ServerCallStreamObserver<LeaderResponse> observer) {
        this.observer = observer;
    }

    static void start(
            CallClient client,
            ElectionService elections,
            LeaderRequest request,
            ServerCallStreamObserver<LeaderResponse> observer) {
        ObserveCall call = new ObserveCall(observer);
        observer.setOnCancelHandler(call::end);
        observer.setOnReadyHandler(call::onReady);
        client.call(
                        caller -> {
                            if (!call.ended) {
                                call.observation = elections.observe(request, caller, call);
                            }
                            return CompletableFuture.<Void>completedFuture(null);
                        })
                .whenComplete(
                        (begun, failure) -> {
                            if (failure != null) {
                                Calls.fail(observer, failure);
                            }
                        });
    }

    private void end() {
        ended = true;
        if (observation != null) {
            observation.close();
        }
    }

    private void onReady() {
        if (observation != null) {
            observation.onReady();
        }
    }

    @Override
    public boolean isReady() {
        return observer.isReady();
    }

    @Override
    public void send(LeaderResponse response) {
        observer.onNext(response);
    }

    @Override
    public void fail(Throwable failure) {
        Calls.fail(observer, failure instanceof EtcdException e ? TextErrors.of(e) : failure);
    }
}
