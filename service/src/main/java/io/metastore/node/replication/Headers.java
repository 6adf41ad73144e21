package io.metastore.node.replication;

import io.metastore.api.etcdserverpb.ResponseHeader;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/** Creates this member's response headers. Any thread. */
public final class Headers implements LongFunction<ResponseHeader> {
    /** More than any cluster has elections. */
    private static final long TERMS_OF_GENERATION = 1_000_000_000;

    /** More than any log has entries. */
    private static final long ENTRIES_OF_GENERATION = 1000 * TERMS_OF_GENERATION;

    private final long clusterId;
    private final long memberId;
    private final Leadership leadership;
    private final LongSupplier currentRevision;
    private final LongSupplier generation;

    /** Reused, because many consecutive responses have the same header. */
    private volatile ResponseHeader last;

    /**
     * @param clusterId that of the cluster or of a tenant
     * @param currentRevision the revision of the applied state
     * @param generation that of a tenant, which grows with each move
     */
    public Headers(
            long clusterId,
            long memberId,
            Leadership leadership,
            LongSupplier currentRevision,
            LongSupplier generation) {
        this.generation = generation;
        this.clusterId = clusterId;
        this.memberId = memberId;
        this.leadership = leadership;
        this.currentRevision = currentRevision;
        this.last = header(0, 0);
    }

    /** A term as clients see it. They take a lower one than before for that of a stale member. */
    public long term(long ofCluster) {
        return ofCluster + generation.getAsLong() * TERMS_OF_GENERATION;
    }

    /** An index of the log as clients see it, which does not fall in a move either. */
    public long index(long ofCluster) {
        return ofCluster + generation.getAsLong() * ENTRIES_OF_GENERATION;
    }

    /** The header for the current revision. */
    public ResponseHeader current() {
        return apply(currentRevision.getAsLong());
    }

    /** The header for a revision; 0 leaves the revision out. */
    @Override
    public ResponseHeader apply(long revision) {
        long term = term(leadership.leader().term());
        ResponseHeader header = last;
        if (header.getRevision() != revision || header.getRaftTerm() != term) {
            header = header(revision, term);
            last = header;
        }
        return header;
    }

    private ResponseHeader header(long revision, long term) {
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(memberId)
                .setRevision(revision)
                .setRaftTerm(term)
                .build();
    }
}
