package io.metastore.cli.etcdctl.lease;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.cli.command.Client;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Renews a lease, one request after the other. Used by one thread. */
final class KeepAliveStream implements AutoCloseable {
    private final BlockingQueue<Optional<LeaseKeepAliveResponse>> received =
            new LinkedBlockingQueue<>();
    private final StreamObserver<LeaseKeepAliveRequest> requests;
    private final LeaseKeepAliveRequest request;

    KeepAliveStream(Client client, long lease) {
        requests = client.stubWithLeader(LeaseGrpc::newStub).leaseKeepAlive(new Receiver());
        request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    }

    /**
     * Renews the lease once.
     *
     * @return the response; its TTL is 0 if the lease does not exist
     * @throws StatusRuntimeException if there is none in time
     */
    LeaseKeepAliveResponse renew(long timeoutMillis) {
        requests.onNext(request);
        try {
            return Optional.ofNullable(received.poll(timeoutMillis, TimeUnit.MILLISECONDS))
                    .orElseThrow(Status.DEADLINE_EXCEEDED::asRuntimeException)
                    .orElseThrow(Status.UNAVAILABLE::asRuntimeException);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.asRuntimeException();
        }
    }

    @Override
    public void close() {
        requests.onError(Status.CANCELLED.asRuntimeException());
    }

    private final class Receiver implements StreamObserver<LeaseKeepAliveResponse> {
        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            received.add(Optional.of(response));
        }

        @Override
        public void onError(Throwable failure) {
            received.add(Optional.empty());
        }

        @Override
        public void onCompleted() {
            received.add(Optional.empty());
        }
    }
}
