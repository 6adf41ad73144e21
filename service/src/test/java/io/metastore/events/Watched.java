package io.metastore.events;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.log.LogLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A cluster as the member m1 sees it, on a clock that the test moves. Starts at 15:43:00. */
final class Watched {
    private static final Instant START = Instant.parse("2026-12-17T15:43:00Z");
    private static final long TICK_MILLIS = 500;

    final List<Member> members = new ArrayList<>();
    final Set<Long> away = new HashSet<>();
    final Map<Long, Long> behind = new HashMap<>();
    final List<AlarmMember> alarms = new ArrayList<>();
    Observation.Leader leader = new Observation.Leader(1, 2);
    boolean settled = true;
    boolean troubled;

    private final ClusterEvents events = new ClusterEvents();
    private long millis;

    Watched(int size) {
        for (int id = 1; id <= size; id++) {
            members.add(member(id).build());
        }
    }

    static Member.Builder member(long id) {
        return Member.newBuilder()
                .setID(id)
                .setName("m" + id)
                .addPeerURLs("http://127.0.0.1:" + (2380 + id))
                .addClientURLs("http://127.0.0.1:" + (2480 + id));
    }

    /** Lets time pass and returns what was told meanwhile. */
    List<LogLine> pass(long passing) {
        List<LogLine> lines = new ArrayList<>();
        for (long end = millis + passing; millis < end; millis += TICK_MILLIS) {
            lines.addAll(events.see(sight(), new Moment(millis, START.plusMillis(millis))));
        }
        return lines;
    }

    /** The same as text, the level first. */
    List<String> told(long passing) {
        return pass(passing).stream().map(line -> line.level() + " " + line).toList();
    }

    private Observation sight() {
        Map<Long, Long> answering = new HashMap<>();
        members.stream()
                .map(Member::getID)
                .filter(id -> id != 1 && !away.contains(id))
                .forEach(id -> answering.put(id, behind.getOrDefault(id, 0L)));
        return new Observation(1, settled, troubled, members, leader, answering, alarms);
    }
}
