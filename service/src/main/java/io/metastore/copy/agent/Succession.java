package io.metastore.copy.agent;

import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.HistoryResponse;
import io.metastore.api.admin.Provenance;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.continuous.Location;
import io.metastore.continuous.TenantLocations;
import io.metastore.copy.ClusterClient;
import io.metastore.copy.feed.Continuity;
import io.metastore.feed.RevisionJump;
import io.metastore.feed.SegmentHeaderOrBuilder;
import java.io.IOException;

/**
 * Tells a new history that somebody has brought about on purpose from one that needs a {@linkplain
 * Decisions decision}.
 */
final class Succession {
    private Succession() {}

    /** Returns the timeline to hold when the cluster no longer continues a segment; 0 for none. */
    static long timelineToHold(
            ClusterClient cluster, Location location, SegmentHeaderOrBuilder last)
            throws IOException {
        try {
            if (isRestored(cluster, location, last)) {
                return 0;
            }
            if (last.getHeldTimeline() > 0) {
                return last.getHeldTimeline();
            }
            return isEmpty(location, last)
                            || new Continuity(cluster).hasTakenOver(last.getPosition())
                    ? 0
                    : last.getTimeline();
        } catch (StatusRuntimeException e) {
            throw cluster.failed(e);
        }
    }

    /**
     * A restore from the location, and that of a tenant, go on far above all revisions that the
     * location has.
     */
    private static boolean isRestored(
            ClusterClient cluster, Location location, SegmentHeaderOrBuilder last) {
        long revision =
                cluster.ask(KVGrpc.getRangeMethod(), ClusterClient.CURRENT)
                        .getHeader()
                        .getRevision();
        Provenance before = last.getPosition().getProvenance();
        HistoryResponse now = new Continuity(cluster).ask(before);
        if (now == null || revision < RevisionJump.from(last.getHighestRevision())) {
            return false;
        }
        boolean ofTenant =
                now.getPosition().getRootId() == before.getPosition().getRootId()
                        && now.getPosition().getTenantLife()
                                != before.getPosition().getTenantLife();
        return ofTenant || now.getHistory().getSource().contains(location.origin());
    }

    private static boolean isEmpty(Location location, SegmentHeaderOrBuilder last)
            throws IOException {
        return last.getHighestRevision() <= 1
                && BackupAgent.position(last).getProvenance().getAuthRevision() <= 1
                && TenantLocations.in(location.shelf()).isEmpty();
    }
}
