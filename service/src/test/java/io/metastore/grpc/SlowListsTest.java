package io.metastore.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.metastore.Eventually;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.message.VertxInternals;
import io.metastore.node.SoloMember;
import io.metastore.node.access.Caller;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Many lists on a connection whose client is slow. */
final class SlowListsTest {
    private static final int LISTS = 3 * PieceTurns.READING_MAX;
    private static final int KEYS = 3;
    private static final String RANGE = "etcdserverpb.KV/Range";
    private static final byte[] ALL =
            RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k"))
                    .setRangeEnd(ByteString.copyFromUtf8("l"))
                    .build()
                    .toByteArray();

    private final SlowConnection slow = new SlowConnection();
    private SoloMember member;
    private GrpcFixture server;

    @BeforeEach
    void beginLists() throws Exception {
        member = new SoloMember();
        server = new GrpcFixture(SoloServer.services(member.node()), slow);
        fill(member);
        HttpClient client = server.client(false);
        for (int i = 0; i < LISTS; i++) {
            GrpcFixture.call(client, RANGE)
                    .putHeader(SlowConnection.MARK.name(), "true")
                    .end(GrpcFixture.message(0, ALL));
        }
        slow.awaitParts(LISTS);
    }

    @AfterEach
    void close() {
        server.close();
        member.close();
    }

    @Test
    void a_little_room_lets_only_a_few_read_a_piece_and_other_lists_go_on() throws Exception {
        slow.makeRoomForOnePart();
        slow.awaitParts(PieceTurns.READING_MAX);

        assertThat(keysOfAnotherList()).isEqualTo(KEYS);
        assertThat(slow.parts.availablePermits()).as("further pieces").isZero();
    }

    @Test
    void lists_that_are_canceled_wait_for_no_turn() throws Exception {
        slow.cancelAll();

        assertThat(keysOfAnotherList()).isEqualTo(KEYS);
        assertThat(slow.askedAfterCancel).isFalse();
    }

    private int keysOfAnotherList() throws Exception {
        var call = GrpcFixture.call(server.client(false), RANGE);
        Buffer body = GrpcFixture.await(GrpcFixture.exchange(call, GrpcFixture.message(0, ALL)));
        return RangeResponse.parseFrom(body.getBytes(5, body.length())).getKvsCount();
    }

    /** Each value is a piece of its own. */
    private static void fill(SoloMember member) {
        var tenant = member.node().tenant();
        for (int i = 0; i < KEYS; i++) {
            var put =
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k" + i))
                            .setValue(ByteString.copyFrom(new byte[600_000]));
            Eventually.get(tenant.kv().put(put.build(), Caller.ofMember(Runnable::run)));
        }
    }

    /** The marked calls share one room, which any part of a response fills. */
    private static final class SlowConnection implements ServerInterceptor {
        static final Metadata.Key<String> MARK =
                Metadata.Key.of("slow", Metadata.ASCII_STRING_MARSHALLER);

        private final Semaphore parts = new Semaphore(0);
        private final List<ServerCall.Listener<?>> listeners = new ArrayList<>();
        private volatile Executor eventLoop;
        private volatile boolean askedAfterCancel;
        private boolean canceled;
        private boolean hasRoom;

        void awaitParts(int count) throws InterruptedException {
            assertThat(parts.tryAcquire(count, 2, TimeUnit.MINUTES)).isTrue();
        }

        void makeRoomForOnePart() {
            eventLoop.execute(
                    () -> {
                        hasRoom = true;
                        listeners.forEach(ServerCall.Listener::onReady);
                    });
        }

        void cancelAll() {
            eventLoop.execute(
                    () -> {
                        canceled = true;
                        listeners.forEach(ServerCall.Listener::onCancel);
                    });
        }

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            if (!headers.containsKey(MARK)) {
                return next.startCall(call, headers);
            }
            eventLoop = VertxInternals.eventLoop();
            ServerCall.Listener<Q> listener =
                    next.startCall(
                            new SimpleForwardingServerCall<>(call) {
                                @Override
                                public boolean isReady() {
                                    if (canceled) {
                                        askedAfterCancel = true;
                                    }
                                    return hasRoom;
                                }

                                @Override
                                public void sendMessage(A part) {
                                    hasRoom = false;
                                    parts.release();
                                }
                            },
                            headers);
            listeners.add(listener);
            return listener;
        }
    }
}
