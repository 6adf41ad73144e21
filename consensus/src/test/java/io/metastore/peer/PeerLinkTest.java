package io.metastore.peer;

import static io.metastore.peer.TestPeers.CLUSTER;
import static io.metastore.peer.TestPeers.ECHO;
import static io.metastore.peer.TestPeers.ONE;
import static io.metastore.peer.TestPeers.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.metastore.address.PeerAddress;
import io.metastore.peer.RequestFailure.Kind;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Links whose other end, or whose name server, does not behave. */
final class PeerLinkTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new FrameReader());
    private final List<Runnable> lookups = new ArrayList<>();
    private final List<RequestFailure> failures = new ArrayList<>();
    private boolean throwing;
    private PeerAddress address = new PeerAddress("name.invalid", 1, false);
    private final PeerLink link =
            new PeerLink(
                    channel.eventLoop(),
                    new Dialer(
                            TWO,
                            () -> List.of(address),
                            TestPeers.settings(CLUSTER, ONE),
                            lookups::add));

    private Call<StringValue> call(long timeoutSeconds) {
        return new Call<>(
                ECHO,
                StringValue.of("x"),
                System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds),
                new AnswerReceiver<StringValue>() {
                    @Override
                    public void answered(StringValue answer) {
                        throw new AssertionError(answer);
                    }

                    @Override
                    public void failed(RequestFailure failure) {
                        failures.add(failure);
                        if (throwing) {
                            throw new IllegalStateException("a receiver must not throw");
                        }
                    }
                });
    }

    private void pass(long seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runPendingTasks();
    }

    /** Otherwise, a name server that does not answer would occupy one thread after the other. */
    @Test
    void a_name_is_looked_up_once_at_a_time() {
        for (int i = 0; i < 3; i++) {
            link.send(call(600));
            pass(60);
        }
        assertThat(lookups).hasSize(1);
    }

    @Test
    void an_address_that_cannot_be_does_not_stop_the_link() {
        address = new PeerAddress("127.0.0.1", 70_000, false);
        link.send(call(600));
        pass(1);
        assertThat(failures).extracting(RequestFailure::kind).containsExactly(Kind.UNSENT);

        address = new PeerAddress("name.invalid", 1, false);
        link.send(call(600));
        pass(1);
        assertThat(lookups).hasSize(1);
    }

    @Test
    void a_receiver_that_throws_does_not_end_the_timeouts() {
        throwing = true;
        link.send(call(0));
        pass(1);
        link.send(call(0));
        pass(1);
        assertThat(failures).hasSize(2);
    }

    /** Whoever waits for an answer would wait for ever, and keep the memory of the request. */
    @Test
    void a_request_fails_when_the_thread_has_ended() {
        var group = new DefaultEventLoop();
        var ended =
                new PeerLink(
                        group,
                        new Dialer(
                                TWO,
                                () -> List.of(address),
                                TestPeers.settings(CLUSTER, ONE),
                                lookups::add));
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        for (int i = 0; i < 3; i++) {
            ended.send(call(600));
        }
        assertThat(failures)
                .extracting(RequestFailure::kind)
                .containsExactly(Kind.UNSENT, Kind.UNSENT, Kind.UNSENT);
    }

    private OutgoingConnection connection() {
        var connection =
                new OutgoingConnection(link, TWO, TestPeers.settings(CLUSTER, ONE), channel);
        channel.pipeline().addLast(connection);
        return connection;
    }

    /** The sender would take an exception for the failure of its own request. */
    @Test
    void without_memory_a_request_fails_but_its_sender_sees_no_exception() {
        channel.config()
                .setAllocator(
                        new AbstractByteBufAllocator() {
                            @Override
                            protected ByteBuf newHeapBuffer(int capacity, int max) {
                                return Unpooled.buffer(capacity, max);
                            }

                            @Override
                            protected ByteBuf newDirectBuffer(int capacity, int max) {
                                throw new OutOfMemoryError("direct memory");
                            }

                            @Override
                            public boolean isDirectBufferPooled() {
                                return false;
                            }
                        });
        connection().write(call(600));
        assertThat(failures).extracting(RequestFailure::kind).containsExactly(Kind.UNSENT);
    }

    @Test
    void a_malformed_answer_fails_its_request() {
        connection().write(call(600));

        byte[] truncated = {0x0A, 0x7F};
        int covered = Frame.TYPE_AND_ID_BYTES + truncated.length;
        ByteBuf frame = Unpooled.buffer().writeInt(Frame.CHECKSUM_BYTES + covered).writeInt(0);
        frame.writeByte(Frame.ANSWER).writeInt(1).writeBytes(truncated);
        int checked = Frame.LENGTH_BYTES + Frame.CHECKSUM_BYTES;
        frame.setInt(Frame.LENGTH_BYTES, Frame.checksum(frame.nioBuffer(checked, covered)));
        channel.writeInbound(frame);

        assertThat(failures).extracting(RequestFailure::kind).containsExactly(Kind.UNANSWERED);
        assertThat(channel.isOpen()).isFalse();
    }
}
