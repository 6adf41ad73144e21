package io.metastore.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.metastore.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What arrives at the peer port and comes from no member. */
final class HostileFramesTest {
    private final AtomicInteger handled = new AtomicInteger();
    private final RequestHandlers handlers =
            new RequestHandlers()
                    .on(
                            TestPeers.ECHO,
                            (sender, request, answer) -> {
                                handled.incrementAndGet();
                                answer.send(request);
                            });

    private EmbeddedChannel connection() {
        var channel = new EmbeddedChannel();
        SocketSetup.apply(
                channel,
                Optional.empty(),
                new IncomingHandshake(
                        TestPeers.settings(TestPeers.CLUSTER, TestPeers.TWO),
                        id -> id == TestPeers.ONE,
                        handlers,
                        OriginCheck.OFF,
                        id -> {}));
        return channel;
    }

    private static ByteBuf handshake() {
        return Frame.encode(
                ByteBufAllocator.DEFAULT,
                Frame.HANDSHAKE,
                0,
                Handshake.of(TestPeers.settings(TestPeers.CLUSTER, TestPeers.ONE), TestPeers.TWO)
                        .encode());
    }

    private static ByteBuf echo() {
        return Frame.encode(
                ByteBufAllocator.DEFAULT, TestPeers.ECHO.number(), 5, StringValue.of("hello"));
    }

    private static void end(EmbeddedChannel channel) {
        channel.runPendingTasks();
        channel.finishAndReleaseAll();
    }

    @Test
    void a_request_before_the_handshake_closes_the_connection() {
        EmbeddedChannel channel = connection();
        channel.writeInbound(echo());
        assertThat(channel.isOpen()).isFalse();
        assertThat(handled).hasValue(0);
        end(channel);
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, -1, 0, 8, 65 * 1024, Integer.MAX_VALUE})
    void a_length_that_cannot_be_closes_the_connection(int length) {
        EmbeddedChannel channel = connection();
        channel.writeInbound(Unpooled.buffer().writeInt(length).writeZero(32));
        assertThat(channel.isOpen()).isFalse();
        end(channel);
    }

    @Test
    void a_flood_of_connections_closes_the_oldest_ones() {
        var connections = new NewestConnections(2, PeerTraffic.NONE);
        var channels = Stream.generate(EmbeddedChannel::new).limit(4).toList();
        end(channels.get(0));
        channels.forEach(connections::add);
        assertThat(channels)
                .extracting(EmbeddedChannel::isOpen)
                .containsExactly(false, false, true, true);

        end(channels.get(2));
        connections.add(new EmbeddedChannel());
        assertThat(channels.get(3).isOpen()).isTrue();
    }

    /**
     * A valid conversation in which a few bytes are changed, taken out or put in. Whatever comes of
     * it, only the connection suffers, and no changed message reaches a handler.
     */
    @Test
    @Tag("seeded")
    void damaged_conversations_end_their_connection_alone(TestInfo test) {
        Seeds.of(test, 3_000)
                .forEach(
                        seed -> {
                            Random random = new Random(seed);
                            EmbeddedChannel channel = connection();
                            int before = handled.get();
                            ByteBuf talk = Unpooled.wrappedBuffer(handshake(), echo(), echo());
                            byte[] bytes = new byte[talk.readableBytes()];
                            talk.readBytes(bytes).release();
                            bytes[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
                            int cut = random.nextInt(bytes.length);
                            for (ByteBuf part :
                                    new ByteBuf[] {
                                        Unpooled.wrappedBuffer(bytes, 0, cut),
                                        Unpooled.wrappedBuffer(bytes, cut, bytes.length - cut)
                                    }) {
                                if (channel.isOpen()) {
                                    channel.writeInbound(part);
                                } else {
                                    part.release();
                                }
                            }
                            assertThat(handled.get() - before).isLessThan(2);
                            end(channel);
                        });
        EmbeddedChannel untouched = connection();
        int before = handled.get();
        untouched.writeInbound(Unpooled.wrappedBuffer(handshake(), echo(), echo()));
        assertThat(handled.get() - before).isEqualTo(2);
        end(untouched);
    }

    /** Frames with a valid checksum around bytes that are no message. */
    @Test
    @Tag("seeded")
    void random_payloads_do_no_harm(TestInfo test) {
        Seeds.of(test, 3_000)
                .forEach(
                        seed -> {
                            Random random = new Random(seed);
                            EmbeddedChannel channel = connection();
                            channel.writeInbound(handshake());
                            byte[] payload = new byte[random.nextInt(40)];
                            random.nextBytes(payload);
                            ByteBuf frame = Unpooled.buffer();
                            int covered = Frame.TYPE_AND_ID_BYTES + payload.length;
                            frame.writeInt(Frame.CHECKSUM_BYTES + covered).writeInt(0);
                            frame.writeByte(random.nextInt(256))
                                    .writeInt(random.nextInt())
                                    .writeBytes(payload);
                            frame.setInt(
                                    Frame.LENGTH_BYTES,
                                    Frame.checksum(
                                            frame.nioBuffer(
                                                    Frame.LENGTH_BYTES + Frame.CHECKSUM_BYTES,
                                                    covered)));
                            channel.writeInbound(frame);
                            channel.checkException();
                            end(channel);
                        });
    }
}
