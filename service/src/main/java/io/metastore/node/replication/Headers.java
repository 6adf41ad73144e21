package io.metastore.node.replication;

import io.metastore.api.etcdserverpb.ResponseHeader;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/** Creates this member's response headers. Any thread. */
public final class Headers implements LongFunction<ResponseHeader> {
    private final long clusterId;
    private final long memberId;
    private final Leadership leadership;
    private final LongSupplier currentRevision;

    /** Reused, because many consecutive responses have the same header. */
    private volatile ResponseHeader last;

    /**
     * @param clusterId that of the cluster or of a tenant
     * @param currentRevision the revision of the applied state
     */
    public Headers(
            long clusterId, long memberId, Leadership leadership, LongSupplier currentRevision) {
        this.clusterId = clusterId;
        this.memberId = memberId;
        this.leadership = leadership;
        this.currentRevision = currentRevision;
        this.last = header(0, 0);
    }

    /** The header for the current revision. */
    public ResponseHeader current() {
        return apply(currentRevision.getAsLong());
    }

    /** The header for a revision; 0 leaves the revision out. */
    @Override
    public ResponseHeader apply(long revision) {
        long term = leadership.leader().term();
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
