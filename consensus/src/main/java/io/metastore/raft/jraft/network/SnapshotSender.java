package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import io.metastore.peer.AnswerReceiver;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The way to the {@link SnapshotFileService} of other members. Any thread; does not wait. */
@FunctionalInterface
public interface SnapshotSender {
    CompletableFuture<GetFileResponse> ask(long memberId, GetFileRequest request);

    static SnapshotSender over(PeerTransport transport) {
        // The receiver watches for a stall. A request may wait for many parts before its own.
        long timeoutMillis = TimeUnit.MINUTES.toMillis(10);
        return (memberId, request) -> {
            var part = new CompletableFuture<GetFileResponse>();
            var receiver =
                    new AnswerReceiver<GetFileResponse>() {
                        @Override
                        public void answered(GetFileResponse response) {
                            part.complete(response);
                        }

                        @Override
                        public void failed(RequestFailure failure) {
                            part.completeExceptionally(failure);
                        }
                    };
            transport.send(memberId, PeerRequests.GET_FILE, request, timeoutMillis, receiver);
            return part;
        };
    }
}
