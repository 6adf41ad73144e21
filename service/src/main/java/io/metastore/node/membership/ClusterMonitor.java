package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.events.ClusterEvents;
import io.metastore.events.Moment;
import io.metastore.events.Observation;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.replication.Leadership;
import io.metastore.node.runtime.NodeEnvironment;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reports changes and problems of the cluster as this member sees them, for operators to read in
 * the log. Runs on the timer.
 */
final class ClusterMonitor {
    static final long TICK_MILLIS = 500;

    private final ClusterView cluster;
    private final PeerHealth health;
    private final MemberHealth ownHealth;
    private final Leadership leadership;
    private final Supplier<List<AlarmMember>> alarms;
    private final NodeEnvironment environment;
    private final ClusterEvents events = new ClusterEvents();

    ClusterMonitor(
            ClusterView cluster,
            PeerHealth health,
            MemberHealth ownHealth,
            Leadership leadership,
            Supplier<List<AlarmMember>> alarms,
            NodeEnvironment environment) {
        this.cluster = cluster;
        this.health = health;
        this.ownHealth = ownHealth;
        this.leadership = leadership;
        this.alarms = alarms;
        this.environment = environment;
    }

    void tick() {
        Leadership.Leader leader = leadership.leader();
        Observation sight =
                new Observation(
                        cluster.self(),
                        cluster.isCurrent(),
                        ownHealth.isAtFault(),
                        cluster.members(),
                        new Observation.Leader(leader.memberId(), leader.term()),
                        entriesBehind(),
                        alarms.get());
        Moment now =
                new Moment(
                        TimeUnit.NANOSECONDS.toMillis(environment.nanoTime().getAsLong()),
                        Instant.ofEpochMilli(environment.wallMillis().getAsLong()));
        events.see(sight, now).forEach(environment.events()::happened);
    }

    /** For each of the other members that responds. */
    private Map<Long, Long> entriesBehind() {
        Map<Long, Long> behind = new HashMap<>();
        for (Member other : cluster.others()) {
            health.entriesBehind(other.getID())
                    .ifPresent(entries -> behind.put(other.getID(), entries));
        }
        return behind;
    }
}
