package io.metastore.tls;

import io.metastore.log.LogLine;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Logs why handshakes fail: at most one line every ten seconds, because a program with a wrong
 * certificate does not give up. It also sets the pace of other lines that clients cause. Any
 * thread.
 */
public final class RejectionLog {
    private static final Logger LOG = Logger.getLogger(RejectionLog.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LongSupplier nanoTime;
    private final AtomicLong toldNanos;

    public RejectionLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        toldNanos = new AtomicLong(nanoTime.getAsLong() - PAUSE_NANOS);
    }

    /**
     * A handshake has failed.
     *
     * @param client the address of the other side
     */
    public void rejected(String client, Throwable failure) {
        // Probes of load balancers connect and say nothing.
        if (!(failure instanceof ClosedChannelException) && takeTurn()) {
            String reason = HandshakeFailures.reason(failure);
            LogLine.warn("rejected connection from %s: %s".formatted(client, reason)).to(LOG);
        }
    }

    /** Whether a line may be logged now. If so, the next one has to wait. */
    public boolean takeTurn() {
        long now = nanoTime.getAsLong();
        long told = toldNanos.get();
        return now - told >= PAUSE_NANOS && toldNanos.compareAndSet(told, now);
    }
}
