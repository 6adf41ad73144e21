package io.metastore.node.membership;

import io.metastore.peer.TimelineEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An event of the timeline, as the member told it that saw it first.
 *
 * @param level that of its line in the log: info, warn or error
 * @param seenBy the names of all members that saw it
 */
public record SeenEvent(
        long unixMillis,
        String kind,
        String level,
        String message,
        Map<String, String> facts,
        List<String> seenBy) {
    /** Members notice the same event at slightly different times, and their clocks differ. */
    static final long SAME_MILLIS_MAX = 30_000;

    /** The facts that tell two events of a kind apart. */
    private static final List<String> SUBJECT =
            List.of("member-id", "alarm", "term", "revision", "tenant", "cluster-level");

    static SeenEvent of(TimelineEvent event, String member) {
        return new SeenEvent(
                event.getUnixMillis(),
                event.getKind(),
                event.getLevel(),
                event.getMessage(),
                new TreeMap<>(event.getFactsMap()),
                List.of(member));
    }

    /** Makes one event of what several members saw. The newest comes first. */
    static List<SeenEvent> merge(List<SeenEvent> events) {
        List<SeenEvent> merged = new ArrayList<>();
        Map<List<String>, Integer> latest = new HashMap<>();
        for (SeenEvent event :
                events.stream().sorted(Comparator.comparingLong(SeenEvent::unixMillis)).toList()) {
            Integer at = latest.get(event.subject());
            if (at != null && merged.get(at).isSameAs(event)) {
                merged.set(at, merged.get(at).alsoSeenBy(event.seenBy));
            } else {
                latest.put(event.subject(), merged.size());
                merged.add(event);
            }
        }
        Collections.reverse(merged);
        return merged;
    }

    /** For those who may not list the tenants. */
    SeenEvent withoutTenant() {
        String tenant = facts.get("tenant");
        if (tenant == null) {
            return this;
        }
        String nameless = message.replace("the tenant " + tenant, "a tenant");
        return new SeenEvent(unixMillis, kind, level, nameless, Map.of(), seenBy);
    }

    private List<String> subject() {
        // Only the words tell the changes of one member apart.
        Stream<String> what = kind.equals("member-changed") ? Stream.of(message) : Stream.of(kind);
        return Stream.concat(what, SUBJECT.stream().map(name -> facts.getOrDefault(name, "")))
                .toList();
    }

    /**
     * A member that starts tells who leads, however long ago the election of that term was. A new
     * one also tells the level.
     */
    private boolean isSameAs(SeenEvent later) {
        boolean happensOnce = facts.containsKey("term") || facts.containsKey("cluster-level");
        return Collections.disjoint(seenBy, later.seenBy)
                && (happensOnce || later.unixMillis - unixMillis <= SAME_MILLIS_MAX);
    }

    private SeenEvent alsoSeenBy(List<String> others) {
        List<String> all = Stream.concat(seenBy.stream(), others.stream()).sorted().toList();
        return new SeenEvent(unixMillis, kind, level, message, facts, all);
    }
}
