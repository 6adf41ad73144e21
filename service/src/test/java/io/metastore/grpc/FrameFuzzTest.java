package io.metastore.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.StreamObserver;
import io.metastore.Damage;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Whatever arrives, the next client is served, and no call is left behind. */
@Tag("slow")
final class FrameFuzzTest {
    private static final int PATIENCE_MILLIS = 120_000;
    private static final String RANGE = "etcdserverpb.KV/Range";

    /** Preface, SETTINGS, WINDOW_UPDATE, HEADERS of a range, its message in two frames, PING. */
    private static final byte[] CALL =
            HexFormat.of()
                    .parseHex(
                            "505249202a20485454502f322e300d0a0d0a534d0d0a0d0a"
                                    + "000006040000000000000400100000"
                                    + "00000408000000000000010000"
                                    + "00003c010400000001838641016144162f6574636473657276657270622e4b56"
                                    + "2f52616e67655f106170706c69636174696f6e2f677270634002746508747261"
                                    + "696c657273"
                                    + "00000400000000000100000000"
                                    + "000004000100000001030a0161"
                                    + "0000080600000000000102030405060708");

    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger started = new AtomicInteger();
    private final GrpcFixture server = new GrpcFixture(List.of(new EmptyStore()), new Counter());

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    @Tag("seeded")
    void any_frames_harm_their_sender_only(TestInfo test) throws IOException, InterruptedException {
        send(CALL);
        assertThat(started).as("the undamaged call").hasValue(1);
        Damage.seeds(test).forEach(seed -> send(Damage.to(CALL, new Random(seed))));
        var client = server.client(false);
        var call = GrpcFixture.call(client, RANGE);
        call.end(GrpcFixture.message(0, new byte[0]));
        assertThat(GrpcFixture.await(call.response()).statusCode()).isEqualTo(200);
        GrpcFixture.await(client.close());

        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
        while (open.get() > 0 && System.nanoTime() < end) {
            Thread.sleep(1);
        }
        assertThat(open).hasValue(0);
    }

    /** Sends, says that there is no more, and reads until the server closes the connection. */
    private void send(byte[] bytes) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write(bytes);
            socket.shutdownOutput();
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (java.net.SocketException e) {
            // A reset is as good an end as any.
        }
    }

    private final class Counter implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            open.incrementAndGet();
            started.incrementAndGet();
            return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
                @Override
                public void onCancel() {
                    open.decrementAndGet();
                    super.onCancel();
                }

                @Override
                public void onComplete() {
                    open.decrementAndGet();
                    super.onComplete();
                }
            };
        }
    }

    private static final class EmptyStore extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> answers) {
            answers.onNext(RangeResponse.getDefaultInstance());
            answers.onCompleted();
        }
    }
}
