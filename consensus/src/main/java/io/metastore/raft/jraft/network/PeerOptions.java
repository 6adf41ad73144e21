package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.option.NodeOptions;
import io.metastore.peer.PeerTransport;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The library's options, with which it creates the {@link PeerClient}. They also carry the objects
 * that the client shares with the node.
 */
public final class PeerOptions extends NodeOptions {
    /**
     * A member that cannot win asks five times in an election timeout, and must leave gaps for
     * others.
     */
    private static final int ASKING_FRACTION = 10;

    private final PeerTransport transport;
    private final PeerMetrics metrics;
    private final LongSupplier term;
    private final LineageStamps stamps;
    private final Replicators replicators = new Replicators();
    private volatile boolean aside;
    private volatile OptionalLong preVoteNanos = OptionalLong.empty();

    /**
     * @param term the present term
     */
    public PeerOptions(
            PeerTransport transport, PeerMetrics metrics, LongSupplier term, LineageStamps stamps) {
        this.stamps = stamps;
        this.transport = transport;
        this.metrics = metrics;
        this.term = term;
    }

    PeerTransport transport() {
        return transport;
    }

    PeerMetrics metrics() {
        return metrics;
    }

    LineageStamps stamps() {
        return stamps;
    }

    long term() {
        return term.getAsLong();
    }

    public Replicators replicators() {
        return replicators;
    }

    /** See {@link io.metastore.raft.Consensus#standAside}. */
    public void standAside(boolean aside) {
        this.aside = aside;
    }

    boolean standsAside() {
        return aside;
    }

    void asksForPreVote() {
        preVoteNanos = OptionalLong.of(System.nanoTime());
    }

    /**
     * Whether this member has sent a request for a pre-vote so recently that it may be on its way.
     */
    public boolean hasJustAsked() {
        long nanosMax = TimeUnit.MILLISECONDS.toNanos(getElectionTimeoutMs()) / ASKING_FRACTION;
        return preVoteNanos.stream().anyMatch(sent -> System.nanoTime() - sent < nanosMax);
    }
}
