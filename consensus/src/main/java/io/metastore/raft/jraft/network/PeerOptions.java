package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.option.NodeOptions;
import io.metastore.peer.PeerTransport;
import java.util.function.LongSupplier;

/**
 * The library's options, with which it creates the {@link PeerClient}. They also carry the objects
 * that the client shares with the node.
 */
public final class PeerOptions extends NodeOptions {
    private final PeerTransport transport;
    private final PeerMetrics metrics;
    private final LongSupplier term;
    private final LineageStamps stamps;
    private final Replicators replicators = new Replicators();
    private volatile boolean aside;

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
}
