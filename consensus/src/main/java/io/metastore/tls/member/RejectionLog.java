package io.metastore.tls.member;

import io.metastore.log.LogLine;
import io.metastore.log.Occasional;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Logs why handshakes fail: at most one line every ten seconds, because a program with a wrong
 * certificate does not give up. Any thread.
 */
public final class RejectionLog {
    private static final Logger LOG = Logger.getLogger(RejectionLog.class);
    private final Occasional lines;

    public RejectionLog(LongSupplier nanoTime) {
        lines = new Occasional(Duration.ofSeconds(10), nanoTime);
    }

    /**
     * A handshake has failed.
     *
     * @param client the address of the other side
     */
    public void rejected(String client, Throwable failure) {
        // Probes of load balancers connect and say nothing.
        if (!(failure instanceof ClosedChannelException) && lines.takeTurn()) {
            String reason = HandshakeFailures.reason(failure);
            LogLine.warn("rejected connection from %s: %s".formatted(client, reason)).to(LOG);
        }
    }
}
