package io.metastore.cli.tool.standby;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.cli.tool.feed.Replies;
import io.metastore.continuous.Location;
import io.metastore.feed.Position;
import java.security.MessageDigest;
import java.util.function.Consumer;

/** Reads a part of a cluster's history with a watch, which a standby serves too. */
final class PastEvents {
    private PastEvents() {}

    /** Passes on the events of some revisions. Returns false if they have been compacted. */
    static boolean read(Site site, long first, long last, Consumer<Event> receiver)
            throws InterruptedException {
        try {
            var watch =
                    Replies.watch(site.connection().channel(), site.options(), Replies.ALL, first);
            try {
                for (long reached = first - 1; reached < last; ) {
                    WatchResponse response =
                            Replies.next(watch, site.options().commandTimeout().toMillis());
                    if (response != null && response.getCompactRevision() > 0) {
                        return false;
                    }
                    if (response == null || response.getCanceled()) {
                        throw Replies.failure(
                                "the history does not arrive"
                                        + (response == null
                                                ? ""
                                                : ": " + response.getCancelReason()));
                    }
                    for (Event event : response.getEventsList()) {
                        long revision = event.getKv().getModRevision();
                        reached = response.getFragment() ? revision - 1 : revision;
                        if (revision <= last) {
                            receiver.accept(event);
                        }
                    }
                }
                return true;
            } finally {
                watch.cancel("done", null);
            }
        } catch (StatusRuntimeException e) {
            throw site.failed(e);
        }
    }

    /** Where the feed of a standby goes on, with the events that the source must have had there. */
    static Position position(Site standby, StandbyStatusResponse status)
            throws InterruptedException {
        long revision = status.getRevision();
        var position =
                Position.newBuilder()
                        .setClusterId(status.getState().getPrimaryClusterId())
                        .setRevision(revision);
        MessageDigest digest = Location.sha256();
        if (revision > Math.max(1, status.getCompactRevision())
                && read(standby, revision, revision, event -> digest.update(event.toByteArray()))) {
            position.setEventsSha256(ByteString.copyFrom(digest.digest()));
        }
        return position.build();
    }
}
