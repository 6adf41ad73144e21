package io.metastore.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.grpc.Calls.CallClient;
import io.metastore.node.lease.LeaseService;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A keepalive stream. Renewals run concurrently, but responses are sent in the order of the
 * requests. Confined to the event loop of its call.
 */
final class KeepAliveCall implements StreamObserver<LeaseKeepAliveRequest> {
    /**
     * Maximum number of concurrent renewals on a stream. Further requests are not read until one
     * completes.
     */
    static final int IN_FLIGHT_MAX = 128;

    /**
     * Responses overtake one that is this late. While the disks stall, a lease with less than a
     * second left gets none, and must not cost the client its other leases.
     */
    static final long OVERDUE_NANOS = 1_000_000_000;

    private record Renewal(CompletableFuture<LeaseKeepAliveResponse> answer, long sinceNanos) {}

    private final CallClient client;
    private final LeaseService leases;
    private final ServerCallStreamObserver<LeaseKeepAliveResponse> observer;
    private final Deque<Renewal> answers = new ArrayDeque<>();
    private int unrequested;
    private boolean halfClosed;
    private boolean ended;

    KeepAliveCall(
            CallClient client,
            LeaseService leases,
            ServerCallStreamObserver<LeaseKeepAliveResponse> observer) {
        this.client = client;
        this.leases = leases;
        this.observer = observer;
        observer.disableAutoRequest();
        observer.setOnCancelHandler(() -> ended = true);
        observer.setOnReadyHandler(this::drain);
        observer.request(IN_FLIGHT_MAX);
    }

    @Override
    public void onNext(LeaseKeepAliveRequest request) {
        CompletionStage<LeaseKeepAliveResponse> answer =
                client.call(caller -> leases.keepAlive(request, caller));
        answers.addLast(new Renewal(answer.toCompletableFuture(), System.nanoTime()));
        answer.whenComplete((response, failure) -> drain());
    }

    @Override
    public void onError(Throwable failure) {
        ended = true;
    }

    @Override
    public void onCompleted() {
        halfClosed = true;
        drain();
    }

    /**
     * Responses are small and urgent, so they do not wait until watches on the same connection
     * leave room. Their number is limited by reading further requests only when there is room.
     */
    private void drain() {
        for (Renewal next = takeNext(); !ended && next != null; next = takeNext()) {
            send(next.answer());
        }
        if (!ended && unrequested > 0 && observer.isReady()) {
            int more = unrequested;
            unrequested = 0;
            observer.request(more);
        }
        if (!ended && halfClosed && answers.isEmpty()) {
            ended = true;
            observer.onCompleted();
        }
    }

    private @Nullable Renewal takeNext() {
        Renewal first = answers.peek();
        if (first == null || first.answer().isDone()) {
            return answers.poll();
        }
        if (System.nanoTime() - first.sinceNanos() < OVERDUE_NANOS) {
            return null;
        }
        Optional<Renewal> done =
                answers.stream()
                        .filter(
                                renewal ->
                                        renewal.answer().isDone()
                                                && !renewal.answer().isCompletedExceptionally())
                        .findFirst();
        done.ifPresent(answers::remove);
        return done.orElse(null);
    }

    private void send(CompletableFuture<LeaseKeepAliveResponse> answer) {
        if (answer.isCompletedExceptionally()) {
            ended = true;
            answer.exceptionally(
                    failure -> {
                        Calls.fail(observer, failure);
                        return LeaseKeepAliveResponse.getDefaultInstance();
                    });
            return;
        }
        observer.onNext(answer.join());
        unrequested++;
    }
}
