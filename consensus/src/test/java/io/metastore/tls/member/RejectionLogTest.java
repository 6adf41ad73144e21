package io.metastore.tls.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jboss.logmanager.ExtLogRecord;
import org.junit.jupiter.api.Test;

final class RejectionLogTest {
    @Test
    void a_request_without_tls_is_not_quoted() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(false);
        var handler = new SslHandler(engine);
        var channel = new EmbeddedChannel(handler);
        var request =
                Unpooled.copiedBuffer("PUT /kv/a HTTP/1.1\r\n\r\nhunter2", StandardCharsets.UTF_8);
        assertThat(catchThrowable(() -> channel.writeInbound(request))).isNotNull();

        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger(RejectionLog.class.getName());
        logger.setFilter(
                line -> {
                    lines.add(ExtLogRecord.wrap(line).getFormattedMessage());
                    return false;
                });
        try {
            new RejectionLog(() -> 0).rejected("10.0.0.7:4711", handler.handshakeFuture().cause());
        } finally {
            logger.setFilter(null);
        }

        assertThat(lines)
                .containsExactly("rejected connection from 10.0.0.7:4711: it does not use TLS");
    }
}
