package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.jdk.Background;
import io.metastore.node.replication.Leadership;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * What the leader does about members that the alarm {@link AlarmType#CORRUPT} names. If it is one
 * of them, it hands over, as often as it is elected. Otherwise it clears the alarms of those that
 * have been removed. It decides by the applied state alone, so the next leader continues where this
 * one stopped. Runs on the timer.
 */
final class CorruptMembers {
    static final long TICK_MILLIS = 500;

    private final ClusterView cluster;
    private final PeerHealth health;
    private final Leadership leadership;
    private final LongFunction<CompletionStage<?>> handOver;
    private final LongFunction<CompletionStage<?>> clearAlarm;
    private final AtomicBoolean busy = new AtomicBoolean();

    /**
     * @param handOver makes the member with an id the leader
     * @param clearAlarm clears the alarm CORRUPT of the member with an id, through the log
     */
    CorruptMembers(
            ClusterView cluster,
            PeerHealth health,
            Leadership leadership,
            LongFunction<CompletionStage<?>> handOver,
            LongFunction<CompletionStage<?>> clearAlarm) {
        this.cluster = cluster;
        this.health = health;
        this.leadership = leadership;
        this.handOver = handOver;
        this.clearAlarm = clearAlarm;
    }

    void tick() {
        if (!leadership.isSelf() || busy.get()) {
            return;
        }
        if (cluster.isCorrupt()) {
            Stream<Long> successors = health.successors().stream().filter(health::isActive);
            successors.findFirst().ifPresent(id -> await(handOver.apply(id)));
        } else {
            Stream<Long> removed = cluster.corruptMembers().stream().filter(cluster::isRemoved);
            removed.findFirst().ifPresent(id -> await(clearAlarm.apply(id)));
        }
    }

    /** If the step fails, a later tick repeats it. */
    private void await(CompletionStage<?> step) {
        busy.set(true);
        step.whenComplete((done, failure) -> busy.set(false)).whenComplete(Background::reportError);
    }
}
