package io.metastore.tests.robustness.nemesis;

import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.SplitDisks;
import java.time.Duration;
import java.util.List;

/**
 * Lets the disks of one member stall while clients go on there. Each strike has all the ways in
 * which that can end, so that a short run misses none.
 */
public final class SickMachine implements Fault {
    private static final Duration STALL_MIN = Duration.ofSeconds(1);
    private static final Duration FURTHER_MAX = Duration.ofSeconds(4);

    private enum End {
        /** The leader is killed after the disks have recovered. */
        RECOVERY,
        /** The member loses its power, and with it entries that it has applied. */
        POWER_CUT,
        /** The leader loses its power, so the election may need the stalled member. */
        LOST_LEADER
    }

    private final List<SplitDisks> machines;

    public SickMachine(List<SplitDisks> machines) {
        this.machines = machines;
    }

    @Override
    public void strike(Stage stage) {
        for (End end : End.values()) {
            Kill.failIfOneEnded(stage);
            stall(stage, end);
        }
    }

    private void stall(Stage stage, End end) {
        SplitDisks sick = machineOf(stage.shuffled().get(0));
        boolean onlyLog = end == End.POWER_CUT || stage.random().nextBoolean();
        stage.say("stall the " + (onlyLog ? "log" : "disks") + " of " + sick.member().name());
        try {
            sick.log().freeze();
            if (!onlyLog) {
                sick.rest().freeze();
            }
            Await.pause(STALL_MIN);
            stage.pauseUpTo(FURTHER_MAX);
            if (end != End.RECOVERY) {
                SplitDisks victim =
                        end == End.POWER_CUT
                                ? sick
                                : stage.leader().map(this::machineOf).orElse(sick);
                stage.say("cut the power of " + victim.member().name());
                SplitDisks.cutPower(List.of(victim));
                stage.pauseUpTo(FURTHER_MAX);
            }
        } finally {
            sick.log().thaw();
            sick.rest().thaw();
        }
        if (end == End.RECOVERY) {
            stage.pauseUpTo(STALL_MIN);
            Member leader = stage.leader().orElse(sick.member());
            stage.say("kill " + leader.name());
            leader.kill();
        }
        restart(stage);
    }

    private SplitDisks machineOf(Member member) {
        return machines.stream().filter(each -> each.member() == member).findAny().orElseThrow();
    }

    private static void restart(Stage stage) {
        List<Member> ended = stage.members().now().stream().filter(one -> !one.isAlive()).toList();
        if (ended.size() != 1) {
            throw new AssertionError("one of " + Kill.names(ended) + " has ended by itself");
        }
        ended.forEach(Member::start);
        ended.forEach(Member::awaitReady);
        stage.say("back are " + Kill.names(ended));
    }
}
