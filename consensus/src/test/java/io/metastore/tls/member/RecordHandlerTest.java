package io.metastore.tls.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import io.metastore.tls.issue.PemFiles;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class RecordHandlerTest {
    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(ints = {7, 5000, 70_000})
    void records_arrive_whole_however_the_network_cuts_them(
            int pieceBytesMax, @TempDir Path directory) throws Exception {
        var files = new KeyFiles(directory.resolve("m.crt"), directory.resolve("m.key"));
        PemFiles.write(files, new Draft("m", List.of()).hosts("localhost").bySelf(), true);
        var sent = new byte[100_000];
        random.nextBytes(sent);
        try (var certificates =
                Certificates.open(
                        "peers", TestTls.of(files, TrustSettings.in(files.certificate())))) {
            var server = new EmbeddedChannel();
            server.config().setAllocator(UnpooledByteBufAllocator.DEFAULT);
            server.pipeline().addLast(certificates.serverHandler(Runnable::run));
            var client =
                    new EmbeddedChannel(certificates.clientHandler("localhost", 1, Runnable::run));

            var _ = client.writeAndFlush(Unpooled.wrappedBuffer(sent));
            for (int round = 0; round < 5; round++) {
                move(client, server, pieceBytesMax);
                move(server, client, pieceBytesMax);
            }

            assertThat(ByteBufUtil.getBytes(joined(server.inboundMessages()))).isEqualTo(sent);
            assertThat(server.alloc()).isSameAs(PooledByteBufAllocator.DEFAULT);
        }
    }

    private void move(EmbeddedChannel from, EmbeddedChannel to, int pieceBytesMax) {
        from.runPendingTasks();
        ByteBuf all = joined(from.outboundMessages());
        while (all.isReadable()) {
            int bytes = Math.min(all.readableBytes(), 1 + random.nextInt(pieceBytesMax));
            ByteBuf piece = Unpooled.directBuffer(bytes).writeBytes(all, bytes);
            to.writeInbound(piece);
            assertThat(piece.refCnt()).isZero();
        }
    }

    private static ByteBuf joined(Queue<Object> messages) {
        ByteBuf all = Unpooled.buffer();
        while (messages.poll() instanceof ByteBuf next) {
            all.writeBytes(next);
            next.release();
        }
        return all;
    }
}
