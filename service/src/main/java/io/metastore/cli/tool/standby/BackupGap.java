package io.metastore.cli.tool.standby;

import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Location;
import io.metastore.continuous.Segment;
import io.metastore.feed.Changes;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;

/** Takes revisions that the source has compacted from its continuous backup. */
final class BackupGap {
    private BackupGap() {}

    /**
     * Sends all that the backup has after the revision of the standby. Returns whether it has any.
     */
    static boolean fill(Location location, Epoch epoch) throws IOException, InterruptedException {
        StandbyStatusResponse status = epoch.flush();
        long revision = status.getRevision();
        SegmentHeader head = Catalog.read(location).head().header();
        if (head.getPosition().getClusterId() != status.getState().getPrimaryClusterId()
                || head.getPosition().getRevision() <= revision) {
            return false;
        }
        // The segments of a run have all revisions, in order.
        long low = Math.max(head.getRun(), head.getOldestSegment());
        for (long high = head.getNumber(); low < high; ) {
            long middle = (low + high) >>> 1;
            if (segment(location, middle).header().getPosition().getRevision() > revision) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        boolean joined = false;
        for (long number = low; number <= head.getNumber(); number++) {
            for (Changes step : segment(location, number).changes()) {
                if (!joined && step.getRevision() > revision) {
                    if (step.getRevision() != revision + 1 || step.getEventsCount() == 0) {
                        return false;
                    }
                    joined = true;
                }
                epoch.sendAfter(revision, step);
            }
        }
        return epoch.flush().getRevision() > revision;
    }

    private static Segment segment(Location location, long number) throws IOException {
        Segment segment = location.find(number);
        if (segment == null) {
            throw new ToolFailure("segment " + number + " of the backup is missing");
        }
        return segment;
    }
}
