package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyHeaderTest {
    private static final String REQUEST = "GET /version HTTP/1.1\r\n\r\n";

    private final List<InetSocketAddress> clients = new ArrayList<>();

    /** What the handlers behind it get. */
    private String pass(String bytes, int partBytes) {
        var channel = new EmbeddedChannel(new ProxyHeader(clients::add));
        for (int from = 0; from < bytes.length(); from += partBytes) {
            channel.writeInbound(
                    Unpooled.copiedBuffer(
                            bytes.substring(from, Math.min(bytes.length(), from + partBytes)),
                            StandardCharsets.ISO_8859_1));
        }
        var rest = new StringBuilder();
        for (ByteBuf part = channel.readInbound(); part != null; part = channel.readInbound()) {
            rest.append(part.toString(StandardCharsets.ISO_8859_1));
            part.release();
        }
        return rest.toString();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 1000})
    void both_versions_name_the_client(int partBytes) {
        String binary =
                "\r\n\r\n\0\r\nQUIT\n!\021\0\014"
                        + "\300\0\002\007"
                        + "\177\0\0\001"
                        + "\001\0"
                        + "\011K";

        assertThat(pass("PROXY TCP4 192.0.2.7 127.0.0.1 256 2379\r\n" + REQUEST, partBytes))
                .isEqualTo(REQUEST);
        assertThat(pass(binary + REQUEST, partBytes)).isEqualTo(REQUEST);

        assertThat(clients).hasSize(2).containsOnly(new InetSocketAddress("192.0.2.7", 256));
    }

    @Test
    void a_connection_without_a_header_is_served_as_it_is() {
        assertThat(pass(REQUEST, 5)).isEqualTo(REQUEST);
        assertThat(clients).isEmpty();
    }
}
