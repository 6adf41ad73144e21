package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.auth.PermissionCheck;
import io.metastore.events.Timeline;
import io.metastore.log.LogLine;
import io.metastore.node.access.Caller;
import io.metastore.peer.TimelineEvent;
import io.metastore.peer.TimelineResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What has happened to the cluster, from the timelines of all members that respond. One member
 * alone would know neither what came before its start nor the backups of the others. Any thread.
 */
public final class ClusterTimeline {
    private final Timeline timeline;
    private final ClusterView cluster;
    private final PeerHealth health;
    private final PeerRequestSender requests;

    ClusterTimeline(
            Timeline timeline, ClusterView cluster, PeerHealth health, PeerRequestSender requests) {
        this.timeline = timeline;
        this.cluster = cluster;
        this.health = health;
        this.requests = requests;
    }

    /**
     * The events, the newest first. They name no key and no client, so everybody who may see the
     * status may see them. Needs no leader.
     */
    public CompletionStage<List<SeenEvent>> read(Caller caller) {
        return caller.permitted(
                StatusRequest.getDefaultInstance(),
                PermissionCheck::signedIn,
                () -> collect().thenApplyAsync(SeenEvent::merge, caller.executor()));
    }

    /** What this member tells the others. */
    public TimelineResponse own() {
        var response = TimelineResponse.newBuilder();
        timeline.entries().forEach(entry -> response.addEvents(event(entry)));
        return response.build();
    }

    private static TimelineEvent event(Timeline.Entry entry) {
        LogLine line = entry.line();
        var event =
                TimelineEvent.newBuilder()
                        .setUnixMillis(entry.unixMillis())
                        .setKind(entry.kind())
                        .setLevel(line.level().name().toLowerCase(Locale.ROOT))
                        .setMessage(line.message());
        line.details().forEach((name, value) -> event.putFacts(name, value.toString()));
        line.facts().forEach((name, value) -> event.putFacts(name, value.toString()));
        return event.removeFacts(LogLine.EVENT).build();
    }

    private CompletionStage<List<SeenEvent>> collect() {
        CompletionStage<List<SeenEvent>> all = CompletableFuture.completedStage(new ArrayList<>());
        for (Member member : cluster.members()) {
            all =
                    all.thenCombine(
                            timelineOf(member.getID()),
                            (events, told) -> add(events, told, member.getName()));
        }
        return all;
    }

    private static List<SeenEvent> add(List<SeenEvent> events, TimelineResponse told, String name) {
        told.getEventsList().forEach(event -> events.add(SeenEvent.of(event, name)));
        return events;
    }

    /** Empty for a member that is down or runs an older program. */
    private CompletionStage<TimelineResponse> timelineOf(long id) {
        if (id == cluster.self()) {
            return CompletableFuture.completedStage(own());
        }
        TimelineResponse none = TimelineResponse.getDefaultInstance();
        return health.isActive(id)
                ? requests.timeline(id).exceptionally(failure -> none)
                : CompletableFuture.completedStage(none);
    }
}
