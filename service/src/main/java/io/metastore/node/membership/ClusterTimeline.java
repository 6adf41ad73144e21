package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.auth.PermissionCheck;
import io.metastore.events.Timeline;
import io.metastore.log.LogLine;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.Stages;
import io.metastore.peer.TimelineEvent;
import io.metastore.peer.TimelineResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * What has happened to the cluster, from the timelines of all members that respond. One member
 * alone would know neither what came before its start nor the backups of the others. Any thread.
 */
public final class ClusterTimeline {
    private final Timeline timeline;
    private final ClusterView cluster;
    private final PeerHealth health;
    private final PeerRequestSender requests;

    public ClusterTimeline(
            Timeline timeline, ClusterView cluster, PeerHealth health, PeerRequestSender requests) {
        this.timeline = timeline;
        this.cluster = cluster;
        this.health = health;
        this.requests = requests;
    }

    /**
     * The timelines of all members as one.
     *
     * @param events the newest first
     * @param missing the members that have not answered
     * @param cut the kinds of which a member has as many as it keeps, so that older ones may be
     *     lost
     */
    public record Joined(List<SeenEvent> events, List<String> missing, List<String> cut) {}

    /** The timeline is null if the member has not told it. */
    record Told(String member, @Nullable TimelineResponse timeline) {}

    /**
     * The events name no key and no client, so everybody who may see the status may see them. Only
     * root and observers get the names of tenants. Needs no leader.
     */
    public CompletionStage<Joined> read(Caller caller) {
        return caller.permitted(
                StatusRequest.getDefaultInstance(),
                PermissionCheck::signedIn,
                () -> collect().thenApplyAsync(all -> shown(join(all), caller), caller.executor()));
    }

    private static Joined shown(Joined all, Caller caller) {
        List<SeenEvent> nameless = all.events().stream().map(SeenEvent::withoutTenant).toList();
        return caller.isObserver() ? all : new Joined(nameless, all.missing(), all.cut());
    }

    /** What this member tells the others. */
    public TimelineResponse own() {
        var response = TimelineResponse.newBuilder();
        for (Timeline.Entry entry : timeline.entries()) {
            if (entry.line().facts().containsKey("tenant")) {
                response.addOfTenants(event(entry));
            } else {
                response.addEvents(event(entry));
            }
        }
        return response.build();
    }

    /** For an event that has been logged outside of the node. */
    public void keep(LogLine line) {
        timeline.add(line);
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

    private CompletionStage<List<Told>> collect() {
        return Stages.ofEach(cluster.members(), this::timelineOf);
    }

    private CompletionStage<Told> timelineOf(Member member) {
        long id = member.getID();
        String name = member.getName();
        if (id == cluster.self()) {
            return CompletableFuture.completedStage(new Told(name, own()));
        }
        return health.isActive(id)
                ? requests.timeline(id).handle((timeline, failure) -> new Told(name, timeline))
                : CompletableFuture.completedStage(new Told(name, null));
    }

    static Joined join(List<Told> all) {
        List<SeenEvent> events = new ArrayList<>();
        Set<String> missing = new TreeSet<>();
        Set<String> cut = new TreeSet<>();
        for (Told told : all) {
            if (told.timeline() != null) {
                Map<String, Integer> counts = new HashMap<>();
                List<TimelineEvent> own = new ArrayList<>(told.timeline().getEventsList());
                own.addAll(told.timeline().getOfTenantsList());
                for (TimelineEvent event : own) {
                    events.add(SeenEvent.of(event, told.member()));
                    if (counts.merge(event.getKind(), 1, Integer::sum)
                            >= Timeline.EVENTS_PER_KIND_MAX) {
                        cut.add(event.getKind());
                    }
                }
            } else if (!told.member().isEmpty()) {
                // A member without a name has never started.
                missing.add(told.member());
            }
        }
        return new Joined(SeenEvent.merge(events), List.copyOf(missing), List.copyOf(cut));
    }
}
