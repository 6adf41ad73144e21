package io.metastore.connection;

import static io.metastore.metrics.Scrape.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.node.limits.MessageMemory;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients that begin large messages over HTTP/2 and do not end them. */
final class CountedRequestsTest {
    private static final int MESSAGE_BYTES = 1 << 20;
    private static final int FRAME_BYTES = 16 << 10;
    private static final int COPIES = 2;

    /** Room for the first two frames of a message. */
    private final MessageMemory memory =
            new MessageMemory(4 * FRAME_BYTES * COPIES, 7_000, 3_000, System::nanoTime);

    private final Http2FrameCodec http2 = Http2FrameCodecBuilder.forServer().build();
    private final EmbeddedChannel channel =
            PreparedConnections.accept(
                    PreparedConnections.clients(memory, System::nanoTime), http2);

    @BeforeEach
    void begin() {
        channel.writeInbound(Frames.start(), Frames.call(1));
        channel.writeInbound(Frames.beginning(1, MESSAGE_BYTES, FRAME_BYTES));
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void what_has_arrived_counts_until_the_client_gives_up() {
        assertThat(memory.usedBytes()).isEqualTo(FRAME_BYTES * COPIES);

        channel.writeInbound(Frames.reset(1));

        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_large_message_without_room_ends_its_call_alone() throws Exception {
        channel.writeInbound(Frames.data(1, FRAME_BYTES), Frames.call(3), Frames.ping());
        assertThat(metric(memory::measure, "metastore_message_memory_refusals_total")).isZero();

        // The array grows next when more than the first window has arrived.
        http2.decoder()
                .flowController()
                .incrementWindowSize(http2.connection().connectionStream(), MESSAGE_BYTES);
        channel.writeInbound(Frames.times(3, number -> Frames.data(1, FRAME_BYTES)));

        assertThat(metric(memory::measure, "metastore_message_memory_refusals_total")).isEqualTo(1);
        assertThat(memory.usedBytes()).isZero();
        assertThat(http2.connection().stream(1)).isNull();
        assertThat(http2.connection().stream(3)).isNotNull();
    }

    @Test
    void a_small_message_is_taken_in_any_case() {
        channel.writeInbound(Frames.data(1, FRAME_BYTES), Frames.call(3));

        channel.writeInbound(Frames.beginning(3, MESSAGE_BYTES, 100));

        assertThat(metric(memory::measure, "metastore_message_memory_refusals_total")).isZero();
        assertThat(http2.connection().stream(3)).isNotNull();
    }
}
